package io.redisreplicaset.operator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReconnectingConnectionTest {
    private static final ReconnectingConnection.Request SUCCEEDS = _ -> new RespReply.Text("OK");
    private static final ReconnectingConnection.Request FAILS = _ -> {
        throw new EOFException();
    };

    private final ServerSocket node = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private int opened;
    private final ReconnectingConnection connection = new ReconnectingConnection(() -> {
        opened++;
        return NodeConnection.open(
                node.getInetAddress().getHostAddress(), node.getLocalPort(), List.of(), Duration.ofMinutes(1));
    });

    ReconnectingConnectionTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        connection.close();
        node.close();
    }

    @Test
    void a_failed_command_is_not_repeated_and_the_next_one_reconnects() throws IOException {
        connection.call(SUCCEEDS);
        assertThatIOException().isThrownBy(() -> connection.call(FAILS));
        assertThat(opened).isEqualTo(1);

        connection.call(SUCCEEDS);
        assertThat(opened).isEqualTo(2);
    }

    @Test
    void an_idempotent_command_is_retried_only_if_its_connection_was_reused() throws IOException {
        assertThatIOException().isThrownBy(() -> connection.callIdempotent(FAILS));
        assertThat(opened).isEqualTo(1);

        connection.call(SUCCEEDS);
        assertThatIOException().isThrownBy(() -> connection.callIdempotent(FAILS));
        assertThat(opened).isEqualTo(3);
    }

    @Test
    void a_closed_connection_is_not_opened_again() throws IOException {
        connection.call(SUCCEEDS);
        connection.close();

        assertThatIOException().isThrownBy(() -> connection.callIdempotent(SUCCEEDS));
        assertThat(opened).isEqualTo(1);
    }
}
