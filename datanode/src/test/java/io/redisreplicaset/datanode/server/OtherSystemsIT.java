package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// On an unusual operating system or JVM, a node must either work or exit with an error that gives the reason.
final class OtherSystemsIT {
    private static final String NOT_LINUX = "-Dos.name=FreeBSD";

    @TempDir
    Path directory = Path.of("");

    @Test
    void eviction_and_save_work_on_non_linux_systems() throws IOException {
        LaunchOptions small = LaunchOptions.in(directory, "--maxmemory", "4mb", "--maxmemory-policy", "allkeys-lru");
        try (NodeProcess node = NodeProcess.serving(small.withJvmOptions(NOT_LINUX));
                Jedis client = node.client()) {
            for (int i = 0; i < 1000; i++) {
                client.set("key" + i, "v".repeat(40 * i));
            }

            assertThat(Long.parseLong(node.info("evicted_keys"))).isPositive();
            assertThat(client.save()).isEqualTo("OK");
        }
    }

    @Test
    void an_unallocatable_maxmemory_fails_startup_without_a_stack_trace() throws IOException {
        LaunchOptions greedy = LaunchOptions.in(directory, "--maxmemory", "1gb");
        try (NodeProcess node = NodeProcess.started(greedy.withJvmOptions(
                NOT_LINUX,
                "-XX:NativeMemoryTracking=summary",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:MallocLimit=1g:oom"))) {
            assertThat(node.exitCode()).as(node.log()).isEqualTo(1);
            assertThat(node.log()).contains("rrs-node: cannot allocate").doesNotContain("Exception");
        }
    }

    @Test
    void a_fatal_jvm_error_exits_with_status_70() throws IOException {
        LaunchOptions crippled = LaunchOptions.in(directory).withJvmOptions("--limit-modules=java.base");
        NodeProcess node = NodeProcess.started(crippled); // not closed: close() throws on exit code 70

        assertThat(node.exitCode()).as(node.log()).isEqualTo(70);
        assertThat(node.log()).contains("NoClassDefFoundError");
    }
}
