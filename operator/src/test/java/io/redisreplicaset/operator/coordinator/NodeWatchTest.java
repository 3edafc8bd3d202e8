package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.node.MockPeer;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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

    /// The clock stands still, so the allowance is never refilled and no poll becomes due.
    @Test
    void a_node_that_pushes_without_end_is_disconnected_and_only_polled() throws IOException {
        AtomicInteger wakeups = new AtomicInteger();
        AtomicInteger polls = new AtomicInteger();
        MockPeer.Script flood = connection -> {
            var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.US_ASCII));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.equals("STATUS")) {
                    polls.incrementAndGet();
                    MockPeer.write(connection, "+OK\r\n");
                } else if (line.equals("WATCH")) {
                    watches.incrementAndGet();
                    MockPeer.write(connection, "+OK\r\n" + "*2\r\n+replicaset\r\n+role\r\n".repeat(2000));
                }
            }
        };
        try (MockPeer node = new MockPeer(flood);
                NodeLink link = new NodeLink(
                        "cache-0",
                        new Address(node.host(), node.port()),
                        runtime,
                        Duration.ofMillis(100),
                        Duration.ofMinutes(1),
                        InstantSource.fixed(Instant.EPOCH),
                        wakeups::incrementAndGet)) {
            link.start();

            await().atMost(Duration.ofSeconds(30)).until(() -> polls.get() > 184);
            assertThat(wakeups).hasValueLessThan(184);
            assertThat(watches).hasValue(1);
        }
    }

    @Test
    void the_allowance_for_pushes_returns_with_time() {
        PushAllowance allowance = new PushAllowance();
        for (int i = 0; i < PushAllowance.MAX_BURST; i++) {
            assertThat(allowance.admitsPush(Instant.EPOCH)).isTrue();
        }

        assertThat(allowance.admitsPush(Instant.EPOCH)).isFalse();
        assertThat(allowance.admitsConnection(Instant.EPOCH.plusSeconds(1))).isFalse();
        assertThat(allowance.admitsConnection(Instant.EPOCH.plusSeconds(2))).isTrue();
        assertThat(allowance.admitsPush(Instant.EPOCH.plus(PushAllowance.PER_PUSH)))
                .isTrue();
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
