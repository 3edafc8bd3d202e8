package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.backup.TransferResult;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupSourceTest {
    @Test
    void a_backup_polls_a_lagging_replica_every_20_ms_until_it_has_caught_up(@TempDir Path store) throws Exception {
        List<Duration> pauses = new ArrayList<>();
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(new FutureTask<>(() -> {
                answer(server, status("master", 9));
                answer(server, status("replica", 8) + status("replica", 9) + "+OK\r\n$5\r\nREDIS");
                return true;
            }));
            Address address = new Address(server.getInetAddress().getHostAddress(), server.getLocalPort());

            TransferResult saved = new BackupSource(
                            address, address, new BackupLogin(Optional.empty(), List.of()), pauses::add)
                    .saveTo(new BackupFiles(new DirectoryStore(store)), "a.rdb");

            assertThat(saved.bytes()).isEqualTo(5);
        }
        assertThat(pauses).containsExactly(Duration.ofMillis(20));
    }

    private static void answer(ServerSocket server, String replies) throws IOException {
        try (Socket client = server.accept()) {
            client.getOutputStream().write(replies.getBytes(StandardCharsets.US_ASCII));
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    private static String status(String role, int offset) {
        return "*6\r\n$4\r\nrole\r\n$" + role.length() + "\r\n" + role
                + "\r\n$12\r\nhistoryEpoch\r\n:1\r\n$6\r\noffset\r\n:" + offset + "\r\n";
    }
}
