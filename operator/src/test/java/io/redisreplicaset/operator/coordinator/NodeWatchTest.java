package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.topology.model.Address;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// A watch only reads, so TCP never notices that the other end is gone.
final class NodeWatchTest {
    private final AtomicInteger watches = new AtomicInteger();
    private final FakeRuntime runtime = new FakeRuntime() {
        @Override
        public List<String> passwords() {
            return List.of();
        }
    };

    @Test
    void a_status_watch_connection_that_stays_silent_is_reopened() throws IOException {
        try (ServerSocket node = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> accept(node));
            Address address = new Address(node.getInetAddress().getHostAddress(), node.getLocalPort());
            try (NodeLink link =
                    new NodeLink("cache-0", address, runtime, Duration.ofMillis(100), new MonotonicClock(), () -> {})) {
                link.start();

                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> assertThat(watches).hasValueGreaterThan(1));
            }
        }
    }

    private void accept(ServerSocket node) {
        try {
            while (true) {
                Socket connection = node.accept();
                Thread.ofVirtual().start(() -> answerWithoutPushes(connection));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void answerWithoutPushes(Socket connection) {
        try (connection) {
            var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.equals("WATCH")) {
                    watches.incrementAndGet();
                }
                if (line.equals("WATCH") || line.equals("STATUS")) {
                    connection.getOutputStream().write("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
                }
            }
        } catch (IOException closed) {
            // The link has dropped this connection.
        }
    }
}
