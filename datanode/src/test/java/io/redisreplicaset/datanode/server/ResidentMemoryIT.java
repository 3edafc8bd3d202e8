package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class ResidentMemoryIT {
    @Test
    void info_reports_the_resident_set_size_and_not_the_heap_size(@TempDir Path directory) throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory).withJvmOptions("-Xms1g"))) {
            long reported = Long.parseLong(node.info("used_memory_rss"));

            String status = Files.readString(Path.of("/proc/" + node.pid() + "/status"));
            long kilobytes = Long.parseLong(status.replaceAll("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
            assertThat(reported).isCloseTo(kilobytes * 1024, withinPercentage(30));
        }
    }
}
