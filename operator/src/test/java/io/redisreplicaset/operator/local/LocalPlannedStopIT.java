package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Planned stops of a real data node that holds the only copy of the data.
final class LocalPlannedStopIT {
    @TempDir
    Path directory = Path.of("");

    private static String spec(int databases, boolean hibernated) {
        return RunningSet.spec(
                1,
                "persistence: {enabled: true, size: 1Gi}",
                "config: {save: \"\", databases: " + databases + "}",
                "hibernated: " + hibernated);
    }

    private static void assertHalts(RunningSet set, String spec, String cause) throws IOException {
        List<Long> before = set.nodePids();
        set.save(spec);
        set.awaitThat(
                cause,
                () -> !set.nodePids().equals(before)
                        || set.status()
                                .problem(ConditionType.STALLED)
                                .filter(stalled -> stalled.message().contains(cause))
                                .isPresent());
        assertThat(set.nodePids()).as("the running data nodes").isEqualTo(before);
    }

    @Test
    void an_update_halts_until_the_volume_holds_the_last_save_beside_the_one_before() throws Exception {
        try (FullDisk _ = FullDisk.at(directory.resolve("data/cache/cache-0"))) {
            RunningSet set = RunningSet.start(directory, spec(16, false));
            try {
                long pid = set.awaitHealthy(1).pidOf("cache-0");
                // One snapshot of this fits the disk, and two do not.
                byte[] noise = new byte[7 << 19];
                new Random(1).nextBytes(noise);
                String large = Base64.getEncoder().encodeToString(noise);
                assertThat(TestNodeClient.ask(set.port(), "MSET", "large", large, "kept", "yes"))
                        .isEqualTo("OK");

                assertHalts(set, spec(8, false), "cache-0 cannot save");

                assertThat(TestNodeClient.ask(set.port(), "DEL", "large")).isEqualTo("1");
                set.awaitPrinted("RollingUpdateCompleted");
                assertThat(set.awaitHealthy(1).pidOf("cache-0")).isNotEqualTo(pid);
                assertThat(TestNodeClient.ask(set.port(), "GET", "kept")).isEqualTo("yes");
                assertThat(set.status().lastDataLoss()).isNull();
                assertThat(set.status().holds(ConditionType.STALLED)).isFalse();
            } finally {
                set.stop();
            }
        }
    }

    @Test
    void hibernation_halts_on_a_full_disk_that_no_save_has_noticed() throws Exception {
        try (FullDisk disk = FullDisk.at(directory.resolve("data/cache/cache-0"))) {
            RunningSet set = RunningSet.start(directory, spec(16, false));
            try {
                assertThat(TestNodeClient.ask(set.awaitHealthy(1).port(), "SET", "kept", "yes"))
                        .isEqualTo("OK");
                disk.fill();

                assertHalts(set, spec(16, true), "cache-0 cannot save");

                assertThat(TestNodeClient.ask(set.port(), "GET", "kept")).isEqualTo("yes");
            } finally {
                set.stop();
            }
        }
    }

    @Test
    void an_update_to_too_few_databases_halts_and_can_be_reverted_without_a_restart() throws Exception {
        RunningSet set = RunningSet.start(directory, spec(16, false));
        try {
            long pid = set.awaitHealthy(1).pidOf("cache-0");
            assertThat(TestNodeClient.ask(set.port(), "SET", "kept", "yes")).isEqualTo("OK");
            assertThat(TestNodeClient.ask(set.port(), "MOVE", "kept", "8")).isEqualTo("1");

            assertHalts(set, spec(8, false), "keys in database 8");

            set.save(spec(16, false));
            set.awaitThat("Running", () -> set.status().phase() == Phase.RUNNING);
            assertThat(set.pidOf("cache-0")).isEqualTo(pid);
        } finally {
            set.stop();
        }
    }
}
