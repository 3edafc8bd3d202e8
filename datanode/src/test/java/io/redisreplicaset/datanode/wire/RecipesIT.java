package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the procedures that Redis replication guides describe.
final class RecipesIT {
    @TempDir
    private Path directory;

    @Test
    void the_sentinel_demo_fails_over_and_the_old_master_rejoins() throws IOException, InterruptedException {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0, "no python3");
        Process demo = new ProcessBuilder("../config/samples/compose-style/demo", "--free-ports")
                .redirectErrorStream(true)
                .start();

        String shown = new String(demo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(demo.waitFor()).as(shown).isZero();
        assertThat(shown)
                .containsSubsequence("+sdown master", "+odown", "+elected-leader", "+promoted-slave", "+switch-master")
                .contains("+convert-to-slave", "its greeting is hello")
                .doesNotContain("+slave-reconf", "+role-change");
    }

    @Test
    void a_manual_failover_with_slaveof_works() throws IOException {
        try (NodeProcess old = serving("old");
                NodeProcess next = serving("next");
                NodeProcess other = serving("other")) {
            makeReplica(next, old);
            makeReplica(other, old);
            write(old, "before", 2);
            old.killAtOnce();

            try (Wire client = next.wire()) {
                assertThat(client.callText("slaveof", "no", "one")).isEqualTo("OK");
            }
            makeReplica(other, next);
            try (NodeProcess back = serving("old")) {
                makeReplica(back, next);
                write(next, "after", 2);

                assertThat(next.info("connected_slaves")).isEqualTo("2");
                assertThat(next.info("sync_partial_ok")).isEqualTo("1");
                try (Wire client = back.wire()) {
                    assertThat(client.callText("exists", "before", "after")).isEqualTo("2");
                    assertThat(client.callText("info", "replication"))
                            .contains("role:slave", "slave_repl_offset:", "slave_priority:100", "slave_read_only:1");
                }
            }
        }
    }

    private NodeProcess serving(String name) throws IOException {
        Path own = Files.createDirectories(directory.resolve(name));
        return NodeProcess.serving(LaunchOptions.in(own, "--repl-diskless-sync-delay", "0"));
    }

    private static void makeReplica(NodeProcess replica, NodeProcess master) throws IOException {
        try (Wire client = replica.wire()) {
            assertThat(client.callText("slaveof", "127.0.0.1", Integer.toString(master.port())))
                    .isEqualTo("OK");
        }
        replica.awaitInfo("master_link_status", "up");
    }

    private static void write(NodeProcess master, String key, int replicas) throws IOException {
        try (Wire client = master.wire()) {
            assertThat(client.callText("set", key, "1")).isEqualTo("OK");
            assertThat(client.callText("wait", Integer.toString(replicas), "0")).isEqualTo(Integer.toString(replicas));
        }
    }

    @Test
    void a_legacy_config_starts_a_daemon_whose_files_are_in_its_dir() throws IOException {
        Path file = Files.writeString(directory.resolve("redis.conf"), """
                daemonize yes
                supervised no
                pidfile redis.pid
                logfile redis.log
                maxmemory 200m
                slave-serve-stale-data yes
                slave-read-only yes
                slave-priority 7
                slave-lazy-flush no
                repl-ping-slave-period 10
                min-slaves-max-lag 10
                lua-time-limit 5000
                hash-max-ziplist-entries 512
                list-max-ziplist-size -2
                client-output-buffer-limit slave 256mb 64mb 60
                """);
        LaunchOptions options = LaunchOptions.in(directory).withConfigFile(file);

        try (NodeProcess first = NodeProcess.started(options)) {
            assertThat(first.exitCode()).as(first.log()).isZero();
            ProcessHandle daemon = ProcessHandle.of(Long.parseLong(
                            Files.readString(directory.resolve("redis.pid")).strip()))
                    .orElseThrow();
            try {
                assertThat(first.info("maxmemory")).isEqualTo("200000000");
                Path log = directory.resolve("redis.log");
                Awaitility.await().until(() -> Files.readString(log).contains("Ready to accept"));
            } finally {
                daemon.destroyForcibly();
            }
        }
    }
}
