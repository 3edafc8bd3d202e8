package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import io.redisreplicaset.datanode.wire.Wire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A named pipe without a writer simulates a configuration file on a hung disk.
final class HungConfigIT {
    @TempDir
    Path directory = Path.of("");

    @Test
    void config_rewrite_times_out_on_a_hung_disk_and_the_node_keeps_serving() throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("redis.conf"), "hz 10\n");
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory).withConfigFile(file));
                Wire client = new Wire(node.port())) {
            Files.delete(file);
            assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor())
                    .isZero();

            assertThat(client.callText("CONFIG", "REWRITE")).startsWith("-ERR").contains("disk I/O timed out after");
            assertThat(client.callText("CONFIG", "REWRITE"))
                    .startsWith("-ERR")
                    .contains("timed out and is still running");
            assertThat(client.callText("PING")).isEqualTo("PONG");
        }
    }
}
