package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what a data node sends when the address of a peer now belongs to an unrelated server.
final class StrangerIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /// A heartbeat connection sends an empty line first.
    private static final String HELLO = " ?\\*4 \\$4 AUTH \\$15 replicaset:node \\$7 HELLO-1 \\$32 [0-9a-f]{32} ";

    /// Commands that make a node connect to an address: PEERS for heartbeats, FOLLOW for replication.
    private static final List<List<String>> REASONS = List.of(
            List.of("PEERS", MemberSet.SET_ID, "kv-1", "127.0.0.1"),
            List.of("FOLLOW", MemberSet.SET_ID, "1", "127.0.0.1"));

    @TempDir
    private Path directory;

    /// A fake server that sends a fixed reply to every request and records all input.
    private static final class Stranger implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final byte[] answer;

        /// The complete input of each connection that has ended.
        private final Queue<String> heard = new ConcurrentLinkedQueue<>();

        Stranger(String answer) throws IOException {
            this.answer = (answer + "\r\n").getBytes(StandardCharsets.US_ASCII);
            Thread.ofVirtual().start(() -> {
                while (!listener.isClosed()) {
                    try {
                        Socket visitor = listener.accept();
                        Thread.ofVirtual().start(() -> listen(visitor));
                    } catch (IOException over) {
                        // The test is over.
                    }
                }
            });
        }

        private void listen(Socket visitor) {
            StringBuilder all = new StringBuilder();
            byte[] buffer = new byte[4096];
            try (visitor) {
                visitor.setSoTimeout(1000);
                for (int read = visitor.getInputStream().read(buffer); read >= 0; ) {
                    all.append(new String(buffer, 0, read, StandardCharsets.US_ASCII));
                    visitor.getOutputStream().write(answer);
                    read = visitor.getInputStream().read(buffer);
                }
            } catch (IOException gone) {
                // The node has disconnected or stopped sending.
            }
            heard.add(all.toString().replace("\r\n", " "));
        }

        @Override
        public void close() throws IOException {
            listener.close();
        }
    }

    /// Returns what a node sends to the fake server, first as its peer and then as its replica.
    private List<String> saidTo(String answer) throws IOException {
        List<String> said = new ArrayList<>();
        try (MemberSet set = MemberSet.start(directory, 1)) {
            for (List<String> reason : REASONS) {
                try (Stranger stranger = new Stranger(answer)) {
                    List<String> command = new ArrayList<>(reason);
                    command.add(Integer.toString(stranger.listener.getLocalPort()));
                    String reply = set.node(0).command(command.toArray(String[]::new));
                    assertThat(reply).doesNotStartWith("-");
                    Awaitility.await().atMost(PATIENCE).until(() -> stranger.heard.size() > 1);
                    said.addAll(stranger.heard);
                }
            }
        }
        return said;
    }

    @Test
    void who_only_pretends_to_be_of_the_set_hears_a_nonce_and_nothing_more() throws IOException {
        assertThat(saidTo("+OK")).allSatisfy(said -> assertThat(said).matches(HELLO));
    }

    @Test
    void a_plain_server_hears_nothing_of_the_set() throws IOException {
        assertThat(saidTo("-ERR syntax error"))
                .allSatisfy(said -> assertThat(said)
                        .matches("(?s)" + HELLO + ".*")
                        .doesNotContain(NodeProcess.SET_PASSWORD, "HEARTBEAT", MemberSet.SET_ID));
    }
}
