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
final class ReusedPeerAddressIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    /// A heartbeat connection sends an empty line first.
    private static final String HELLO = " ?\\*4 \\$4 AUTH \\$15 replicaset:node \\$7 HELLO-1 \\$32 [0-9a-f]{32} ";

    /// Commands that make a node connect to an address: PEERS for heartbeats, FOLLOW for replication.
    private static final List<List<String>> REASONS = List.of(
            List.of("PEERS", MemberSet.SET_ID, "kv-1", "127.0.0.1"),
            List.of("FOLLOW", MemberSet.SET_ID, "1", "127.0.0.1"));

    @TempDir
    private Path directory;

    /// A fake server that sends a fixed reply to every request and records all input.
    private static final class FakeServer implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final byte[] answer;

        /// The complete input of each connection that has ended.
        private final Queue<String> received = new ConcurrentLinkedQueue<>();

        FakeServer(String answer) throws IOException {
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
            // A descheduled node can let a connection time out before its first request.
            if (!all.toString().isBlank()) {
                received.add(all.toString().replace("\r\n", " "));
            }
        }

        @Override
        public void close() throws IOException {
            listener.close();
        }
    }

    /// Returns what a node sends to the fake server, first as its peer and then as its replica.
    private List<String> sentToFakeServer(String answer) throws IOException {
        List<String> sent = new ArrayList<>();
        try (MemberSet set = MemberSet.start(directory, 1)) {
            for (List<String> reason : REASONS) {
                try (FakeServer fakeServer = new FakeServer(answer)) {
                    List<String> command = new ArrayList<>(reason);
                    command.add(Integer.toString(fakeServer.listener.getLocalPort()));
                    String reply = set.node(0).command(command.toArray(String[]::new));
                    assertThat(reply).doesNotStartWith("-");
                    Awaitility.await().atMost(TIMEOUT).until(() -> fakeServer.received.size() > 1);
                    sent.addAll(fakeServer.received);
                }
            }
        }
        return sent;
    }

    @Test
    void an_impostor_at_a_peer_address_receives_only_a_login_nonce() throws IOException {
        assertThat(sentToFakeServer("+OK")).allSatisfy(sent -> assertThat(sent).matches(HELLO));
    }

    @Test
    void an_unrelated_server_at_a_peer_address_receives_no_password_or_set_id() throws IOException {
        assertThat(sentToFakeServer("-ERR syntax error"))
                .allSatisfy(sent -> assertThat(sent)
                        .matches("(?s)" + HELLO + ".*")
                        .doesNotContain(NodeProcess.SET_PASSWORD, "HEARTBEAT", MemberSet.SET_ID));
    }
}
