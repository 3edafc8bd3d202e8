package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.node.FakeNodeLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class LocalPortsIT {
    private static final LocalPorts.Owner OWNER = new LocalPorts.Owner("ours", "secret");
    private static final String OURS = "*4\r\n$5\r\nsetId\r\n$4\r\nours\r\n$4\r\nname\r\n$7\r\ncache-0\r\n";

    private final int port = FreePorts.findConsecutive(130);
    private final RecordingDisplay display = new RecordingDisplay();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final LocalPorts ports = new LocalPorts(new LocalOptions(
            Path.of("f"), Path.of("d"), port, port + 1, port + 10, OptionalInt.empty(), Path.of("rrs-node")));

    @Test
    void startup_waits_for_a_node_of_an_earlier_run_to_release_its_port() throws IOException {
        try (ServerSocket node = answering(OURS)) {
            assertThat(node.isBound()).isTrue();

            assertThatCode(() -> ports.awaitFree(3, OWNER, display, stopping)).doesNotThrowAnyException();
        }
        assertThat(display.printed).containsExactly("Waiting for the nodes of an earlier run to exit");
    }

    @Test
    void a_briefly_unresponsive_listener_on_a_node_port_is_probed_again() throws IOException {
        try (ServerSocket node = answering("", OURS)) {
            assertThat(node.isBound()).isTrue();

            assertThatCode(() -> ports.awaitFree(3, OWNER, display, stopping)).doesNotThrowAnyException();
        }
        assertThat(display.printed).containsExactly("Waiting for the nodes of an earlier run to exit");
    }

    @Test
    void an_unresponsive_listener_on_a_node_port_is_a_port_conflict() throws IOException {
        try (ServerSocket mute = answering("")) {
            assertThat(problem()).contains(String.valueOf(mute.getLocalPort()));
        }
        assertThat(display.printed).isEmpty();
    }

    @Test
    void a_node_of_another_set_on_a_node_port_is_a_port_conflict() throws IOException {
        try (ServerSocket node = answering("*2\r\n$5\r\nsetId\r\n$6\r\ntheirs\r\n")) {
            assertThat(problem()).contains(String.valueOf(node.getLocalPort()));
        }
        assertThat(display.printed).isEmpty();
    }

    @Test
    void a_non_redis_server_on_a_node_port_is_a_port_conflict() throws IOException {
        try (ServerSocket web = answering("HTTP/1.1 400 Bad Request\r\n\r\n")) {
            assertThat(problem()).contains(String.valueOf(web.getLocalPort()));
        }
    }

    @Test
    void shutdown_ends_the_wait_for_a_port() throws IOException {
        stopping.countDown();
        try (ServerSocket node = answering(OURS)) {
            assertThat(node.isBound()).isTrue();
            assertThatCode(() -> ports.awaitFree(3, OWNER, display, stopping)).doesNotThrowAnyException();
        }
    }

    private String problem() {
        LocalRunException problem =
                catchThrowableOfType(LocalRunException.class, () -> ports.awaitFree(3, OWNER, display, stopping));
        return String.valueOf(problem.getMessage());
    }

    /// Starts a fake data node that sends `replies` in order and then repeats the last. It closes once the display
    /// reports a wait for it.
    private ServerSocket answering(String... replies) throws IOException {
        ServerSocket server = new ServerSocket();
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 10));
        server.setSoTimeout(20);
        Thread.ofVirtual().start(() -> answer(server, List.of(replies)));
        return server;
    }

    private static String receive(Socket client) throws IOException {
        byte[] bytes = new byte[1024];
        int length = client.getInputStream().read(bytes);
        return new String(bytes, 0, Math.max(0, length), StandardCharsets.US_ASCII);
    }

    private static void send(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private void answer(ServerSocket server, List<String> replies) {
        int answered = 0;
        while (display.printed.isEmpty() && !server.isClosed()) {
            try (Socket client = server.accept()) {
                String address = "127.0.0.1:" + server.getLocalPort();
                send(client, FakeNodeLogin.answer(receive(client), address, OWNER.password()));
                receive(client);
                send(client, "+OK\r\n");
                receive(client);
                send(client, replies.get(Math.min(answered, replies.size() - 1)));
                answered++;
            } catch (IOException noConnection) {
                // No client has connected yet, or it has disconnected.
            }
        }
        try {
            server.close();
        } catch (IOException alreadyClosed) {
            // The socket is closed either way.
        }
    }
}
