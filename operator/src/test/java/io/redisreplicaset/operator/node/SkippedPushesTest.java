package io.redisreplicaset.operator.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Skipping pushes behaves alike on the shared selector and with the blocking reads that TLS needs.
final class SkippedPushesTest {
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofMillis(5);

    @Nested
    final class OnTheSharedSelector extends Cases {
        @Override
        NodeConnection open(String host, int port) throws IOException {
            return NodeConnection.openForPushes(host, port, Optional.empty(), List.of(), NEVER, ReplyBudget.UNLIMITED);
        }
    }

    @Nested
    final class WithBlockingReads extends Cases {
        @Override
        NodeConnection open(String host, int port) throws IOException {
            return NodeConnection.open(host, port, List.of(), NEVER);
        }
    }

    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    abstract static class Cases {
        private NodeConnection connection;
        private Socket node;

        abstract NodeConnection open(String host, int port) throws IOException;

        @BeforeEach
        void connect() throws IOException {
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                connection = open(server.getInetAddress().getHostAddress(), server.getLocalPort());
                node = server.accept();
                node.setTcpNoDelay(true);
            }
        }

        @AfterEach
        void close() throws IOException {
            connection.close();
            node.close();
        }

        @Test
        void the_first_push_that_the_filter_does_not_consume_is_returned_to_the_caller() throws IOException {
            for (int round = 0; round < 50; round++) {
                Iterator<String> pushes = List.of("same", "same", "news").iterator();
                push(pushes.next());
                PushFilter filter = (input, from, to) -> {
                    boolean isSame = new String(input, from, to - from, US_ASCII).equals("+same\r\n");
                    if (isSame) {
                        push(pushes.next());
                    }
                    return isSame;
                };

                connection.skipPushes(filter, NEVER, NEVER);

                assertThat(connection.poll(NEVER, NEVER)).contains(new RespReply.Text("news"));
            }
        }

        @Test
        void skipping_pushes_times_out_on_a_silent_connection() throws IOException {
            connection.skipPushes((_, _, _) -> true, SOON, NEVER);
            push("same");
            connection.skipPushes((_, _, _) -> true, NEVER, SOON);

            assertThat(connection.poll(SOON, NEVER)).isEmpty();
        }

        @Test
        void the_read_buffer_grows_to_fit_a_large_push_message() throws IOException {
            String large = "x".repeat(2200);
            push(large);
            connection.skipPushes((_, from, to) -> to - from > large.length(), NEVER, SOON);
            assertThat(connection.poll(NEVER, NEVER)).contains(new RespReply.Text(large));

            push(large);
            connection.skipPushes((_, from, to) -> to - from > large.length(), NEVER, SOON);
            assertThat(connection.poll(SOON, NEVER)).isEmpty();
        }

        @Test
        void a_disconnect_ends_a_blocked_read() throws IOException {
            node.close();

            assertThatIOException().isThrownBy(() -> {
                connection.skipPushes((_, _, _) -> true, NEVER, NEVER);
                connection.poll(NEVER, NEVER);
            });
        }

        @Test
        void closing_the_connection_ends_a_blocked_read() {
            push("same");
            PushFilter closing = (_, _, _) -> {
                connection.close();
                return true;
            };

            assertThatIOException().isThrownBy(() -> connection.skipPushes(closing, NEVER, SOON));
        }

        @Test
        void an_exception_in_the_push_filter_reaches_the_caller() {
            push("same");
            PushFilter faulty = (_, _, _) -> {
                throw new IllegalStateException("a bug");
            };

            assertThatRuntimeException()
                    .isThrownBy(() -> connection.skipPushes(faulty, NEVER, NEVER))
                    .withMessageContaining("a bug");
        }

        private void push(String text) {
            try {
                node.getOutputStream().write(("+" + text + "\r\n").getBytes(US_ASCII));
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }
}
