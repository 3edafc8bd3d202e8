package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.topology.model.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

final class FirstConnectionTest {
    private Duration now = Duration.ZERO;
    private final FirstConnection connection = new FirstConnection(() -> now.toNanos(), pause -> now = now.plus(pause));

    @Test
    void the_first_connection_is_retried_after_dns_and_network_errors() throws IOException {
        Iterator<IOException> failures = List.of(
                        new UnknownHostException(),
                        new ConnectException(),
                        new SocketTimeoutException(),
                        new EOFException())
                .iterator();

        String result = connection.open(() -> {
            if (failures.hasNext()) {
                throw new IOException("cache-0", failures.next());
            }
            return "connected";
        });

        assertThat(result).isEqualTo("connected");
    }

    @Test
    void the_last_connection_error_is_thrown_after_the_timeout() {
        assertThatThrownBy(() -> connection.open(() -> {
                    throw new ConnectException("Connection refused");
                }))
                .hasMessage("Connection refused");

        assertThat(now).isEqualTo(FirstConnection.TIMEOUT);
    }

    @Test
    void a_rejected_login_is_not_retried() {
        assertThatThrownBy(() -> connection.open(() -> {
                    throw new ProtocolException("another password");
                }))
                .hasMessage("another password");

        assertThat(now).isZero();
    }

    @Test
    void a_backup_connects_again_when_its_first_connection_is_closed() throws IOException {
        try (ServerSocket master = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(new FutureTask<>(() -> {
                master.accept().close();
                try (Socket second = master.accept()) {
                    second.getOutputStream().write("-ERR second connection\r\n".getBytes(StandardCharsets.UTF_8));
                    return second.getInputStream().readAllBytes();
                }
            }));
            Address address = new Address("127.0.0.1", master.getLocalPort());
            BackupSource source =
                    new BackupSource(address, address, new BackupLogin(Optional.empty(), List.of("password")), _ -> {});

            assertThatThrownBy(() -> source.saveTo(new BackupFiles(new DirectoryStore(Path.of("unused"))), "a.rdb"))
                    .hasMessageEndingWith("ERR second connection");
        }
    }
}
