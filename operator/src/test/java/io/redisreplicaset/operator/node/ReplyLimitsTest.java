package io.redisreplicaset.operator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/// A mock data node sends too much, or too slowly, although each part of it is within the limits.
final class ReplyLimitsTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration DRIP = Duration.ofMillis(10);
    private static final List<String> STATUS = List.of("REPLICASET", "STATUS");
    private static final String LARGE = bulk(100_000);

    private static String bulk(int bytes) {
        return "$" + bytes + "\r\n" + "x".repeat(bytes) + "\r\n";
    }

    private static NodeConnection open(MockPeer node, ReplyBudget budget) throws IOException {
        return NodeConnection.open(node.host(), node.port(), Optional.empty(), List.of(), NEVER, budget);
    }

    private static NodeConnection open(MockPeer node) throws IOException {
        return open(node, ReplyBudget.UNLIMITED);
    }

    @Test
    void a_reply_is_limited_in_total_whatever_it_consists_of() throws IOException {
        for (String part : List.of(LARGE, "+" + "x".repeat(1000) + "\r\n", "*4096\r\n" + "*0\r\n".repeat(4096))) {
            try (MockPeer node = MockPeer.endless("*4096\r\n", part, Duration.ZERO);
                    NodeConnection connection = open(node)) {
                assertThatIOException()
                        .isThrownBy(() -> connection.call(NEVER, STATUS))
                        .withMessage("a reply is larger than 2097152 bytes");
            }
        }
    }

    /// The cases run in parallel, because each lasts for the shortest total time, 5 s.
    @Test
    void a_trickled_reply_push_login_or_tls_handshake_ends_as_does_a_command_that_is_not_read()
            throws IOException, NoSuchAlgorithmException {
        Optional<SSLContext> tls = Optional.of(SSLContext.getDefault());
        String headerOfLongRecord = new String(new char[] {22, 3, 3, 63, 0});
        try (MockPeer node = MockPeer.endless("+", "x", DRIP);
                MockPeer tlsNode = MockPeer.endless(headerOfLongRecord, "x", DRIP);
                MockPeer deaf = new MockPeer(_ -> {});
                NodeConnection called = open(node);
                NodeConnection watched = open(node);
                NodeConnection unread = open(deaf);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Map<Future<?>, String> cases = Map.of(
                    threads.submit(() -> called.call(SHORT, STATUS)),
                    "reply within",
                    threads.submit(() -> watched.poll(NEVER, SHORT)),
                    "reply within",
                    threads.submit(() -> NodeConnection.open(node.host(), node.port(), List.of("password"), SHORT)),
                    "login within",
                    threads.submit(() -> NodeConnection.open(tlsNode.host(), tlsNode.port(), tls, List.of(), SHORT)),
                    "TLS handshake within",
                    threads.submit(() -> unread.call(SHORT, List.of("x".repeat(16 << 20)))),
                    "no complete reply within 5000 ms");

            cases.forEach((result, message) -> assertThatThrownBy(result::get)
                    .hasCauseInstanceOf(IOException.class)
                    .hasMessageContaining(message));
        }
    }

    @Test
    void the_connections_of_a_namespace_share_a_budget_that_affects_no_other_namespace() throws IOException {
        ReplyBudget shop = new ReplyBudget("limits-shop", 150_000);
        try (MockPeer large = new MockPeer(connection -> MockPeer.write(connection, LARGE + LARGE));
                MockPeer usual = new MockPeer(connection -> MockPeer.write(connection, bulk(8_000)));
                NodeConnection second = open(large, new ReplyBudget("limits-shop", 150_000));
                NodeConnection small = open(usual, shop);
                NodeConnection ofBank = open(large, new ReplyBudget("limits-bank", 150_000));
                NodeConnection later = open(large, shop)) {
            try (NodeConnection first = open(large, shop)) {
                first.call(NEVER, STATUS);
                first.call(NEVER, STATUS);

                assertThatIOException()
                        .isThrownBy(() -> second.call(NEVER, STATUS))
                        .withMessageContaining("namespace limits-shop");
                assertThat(small.call(NEVER, STATUS)).isInstanceOf(RespReply.Bulk.class);
                assertThat(ofBank.call(NEVER, STATUS)).isInstanceOf(RespReply.Bulk.class);
            }
            assertThat(later.call(NEVER, STATUS)).isInstanceOf(RespReply.Bulk.class);
        }
    }

    @Test
    void long_errors_texts_and_lists_of_rows_are_cut_before_they_are_kept() throws IOException {
        String status = "*4\r\n+diskError\r\n" + LARGE + "+peers\r\n*500\r\n" + ("*1\r\n" + bulk(2000)).repeat(500);
        try (MockPeer node = new MockPeer(peer -> MockPeer.write(peer, "-" + "x".repeat(60_000) + "\r\n" + status));
                NodeConnection connection = open(node)) {
            assertThat(((RespReply.Failure) connection.call(NEVER, STATUS)).error())
                    .hasSize(1024);
            StatusMap map = StatusMap.abridged(connection.call(NEVER, STATUS));

            assertThat(map.text("diskError")).hasSize(1024);
            assertThat(map.rows("peers")).hasSize(64);
            assertThat(StatusMap.text(map.rows("peers").getFirst().getFirst(), "name"))
                    .hasSize(1024);
        }
    }
}
