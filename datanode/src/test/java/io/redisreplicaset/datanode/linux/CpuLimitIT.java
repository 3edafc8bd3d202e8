package io.redisreplicaset.datanode.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.SafeEncoder;

/// Runs a data node under a real CPU limit. This also covers [ThreadHold], which needs a low file descriptor and so
/// cannot be installed in a test's JVM.
@EnabledOnOs(OS.LINUX)
final class CpuLimitIT {
    private static final Duration NO_PAUSE = Duration.ofMillis(1);
    private static final String BUSY_SCRIPT = "local n = 0 for i = 1, 1000000 do n = n + i % 7 end return n";

    @TempDir
    Path directory = Path.of("");

    @Test
    void a_data_node_follows_a_resize_saves_under_load_and_counts_its_throttling() throws IOException {
        try (CpuCgroup cgroup = CpuCgroup.create()) {
            cgroup.limit(1000);
            try (NodeProcess node = NodeProcess.started(cgroup.launcher(), LaunchOptions.in(directory, "--save", ""))) {
                node.awaitLog("Ready to accept connections");
                node.awaitInfo("cpu_limit_millicores", "1000");
                await().untilAsserted(() -> assertThat(threadNames(node)).contains("compiler-pacer"));
                debug(node, "POPULATE", "5000", "key", "200");

                cgroup.limit(400);
                node.awaitInfo("cpu_limit_millicores", "400");
                node.awaitLog("The CPU limit is 400m");
                assertThat(node.log()).doesNotContain("can't be paced");

                assertSavesAreIntact(node);
                assertBusyScriptsAreThrottled(node);
            }
        }
    }

    private static void assertSavesAreIntact(NodeProcess node) {
        try (Jedis client = node.client()) {
            String beforeBgsave = node.digest();
            client.bgsave();
            await().pollInterval(NO_PAUSE).until(() -> {
                client.set("key:1", UUID.randomUUID().toString());
                return client.info("persistence").contains("rdb_bgsave_in_progress:0");
            });
            assertThat(node.info("rdb_last_bgsave_status")).isEqualTo("ok");
            debug(node, "RELOAD", "NOSAVE");
            assertThat(node.digest()).isEqualTo(beforeBgsave);

            client.set("key:1", "saved");
            String beforeSave = node.digest();
            assertThat(client.save()).isEqualTo("OK");
            debug(node, "RELOAD", "NOSAVE");
            assertThat(node.digest()).isEqualTo(beforeSave);
        }
    }

    private static void assertBusyScriptsAreThrottled(NodeProcess node) {
        long before = Long.parseLong(node.info("cpu_throttled_periods"));
        try (Jedis client = node.client()) {
            await().pollInterval(NO_PAUSE).until(() -> {
                client.eval(BUSY_SCRIPT);
                return Long.parseLong(node.info("cpu_throttled_periods")) > before;
            });
        }
        assertThat(Double.parseDouble(node.info("cpu_throttled_seconds"))).isPositive();
    }

    private static void debug(NodeProcess node, String... arguments) {
        try (Jedis client = node.client()) {
            client.sendCommand(() -> SafeEncoder.encode("DEBUG"), arguments);
        }
    }

    private static List<String> threadNames(NodeProcess node) throws IOException {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(node.pid()), "task"))) {
            return threads.map(thread -> Cgroup.read(thread.resolve("comm")).strip())
                    .toList();
        }
    }
}
