package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/// Tests a data node's announced address and its Unix socket.
final class AddressesIT {
    /// An address reserved for documentation. The master only reports it and never connects to it.
    private static final String ELSEWHERE = "192.0.2.7";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @EnumSource(names = {"NODE_OF_REDIS", "REDIS_OF_NODE"})
    void info_and_role_show_the_announced_replica_address(Pairing pairing) throws IOException {
        String[] announcing = {"--replica-announce-ip", ELSEWHERE, "--replica-announce-port", "4711"};
        try (Server master = pairing.master.start(directory, "master");
                Server replica = pairing.replica.start(directory, "replica", announcing);
                Jedis client = master.client()) {
            replica.follow(master);
            replica.awaitSyncedWith(master);
            assertThat(client.waitReplicas(1, Server.TIMEOUT.toMillis() / 2)).isOne();

            assertThat(master.info("slave0")).startsWith("ip=" + ELSEWHERE + ",port=4711,state=online,");
            assertThat((List<?>) client.role().get(2))
                    .singleElement(InstanceOfAssertFactories.LIST)
                    .startsWith(ELSEWHERE, "4711");
        }
    }

    @ParameterizedTest
    @CsvSource({"auto, 700, rwx------", "nio, 764, rwxrw-r--"})
    @Timeout(180)
    void the_unix_socket_has_the_configured_permissions_and_is_removed_on_shutdown(
            String transport, String octal, String symbolic) throws IOException {
        Path socket = directory.resolve("node.sock");
        String[] words = {"--transport", transport, "--unixsocket", socket.toString(), "--unixsocketperm", octal};
        try (Server node = Program.NODE.start(directory, "node", words);
                SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
                BufferedReader replies = new BufferedReader(Channels.newReader(channel, StandardCharsets.US_ASCII))) {
            channel.write(StandardCharsets.US_ASCII.encode("PING\r\n"));

            assertThat(replies.readLine()).isEqualTo("+PONG");
            assertThat(Files.getPosixFilePermissions(socket)).isEqualTo(PosixFilePermissions.fromString(symbolic));
            node.shutDown();
            assertThat(socket).doesNotExist();
        }
    }
}
