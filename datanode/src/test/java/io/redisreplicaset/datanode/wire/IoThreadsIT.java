package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that `io-threads` does not change the behavior that clients see.
final class IoThreadsIT {
    private static final String ENDLESS = "EVAL \"while true do end\" 0\r\n";

    @TempDir
    private Path directory;

    private Server node(String threads) throws IOException {
        return Program.NODE.start(directory, "node", "--io-threads", threads, "--busy-reply-threshold", "10");
    }

    @Test
    void pipelines_stay_in_order_and_replicate_fully_to_redis() throws IOException {
        try (Server node = node("3");
                Server replica = Program.REDIS.start(directory, "replica")) {
            replica.follow(node);
            List<Wire> clients = Stream.generate(node::wire).limit(8).toList();
            for (int i = 0; i < clients.size(); i++) {
                clients.get(i).sendText(("RPUSH list" + i + " " + "x".repeat(500) + "\r\n").repeat(2000));
            }

            for (Wire client : clients) {
                for (int length = 1; length <= 2000; length++) {
                    assertThat(client.readText()).isEqualTo(Integer.toString(length));
                }
                client.close();
            }
            replica.awaitSyncedWith(node);
            assertThat(replica.digest()).isEqualTo(node.digest());
            assertThat(node.info("io_threads_active")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void a_client_that_disconnects_during_its_script_does_not_break_the_node_or_repeat_commands(String threads)
            throws IOException {
        try (Server node = node(threads);
                Wire other = node.wire()) {
            try (Wire leaving = node.wire()) {
                leaving.sendText("EVAL \"return 1\" 0\r\nINCR once\r\n" + ENDLESS);
                Awaitility.await().until(() -> other.callText("PING").contains("BUSY"));
                leaving.sendText("PING\r\n");
            }
            other.callText("PING");
            other.callText("SCRIPT", "KILL");

            Awaitility.await().until(() -> other.callText("PING").equals("PONG"));
            assertThat(other.callText("GET", "once")).isEqualTo("1");
        }
    }
}
