package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A set of real data nodes whose master rejects writes because of a setting.
final class LocalRejectedWritesIT {
    @Test
    void a_set_at_maxmemory_stays_ready_and_reports_memory_full_until_maxmemory_is_raised(@TempDir Path directory)
            throws IOException, InterruptedException {
        RunningSet set = RunningSet.start(directory, RunningSet.spec(2, "config: {maxmemory: 32mb}"));
        try {
            set.awaitHealthy(2);
            for (int key = 0; key < 8; key++) {
                TestNodeClient.ask(set.port(), "SETRANGE", "key" + key, "6000000", "x");
            }
            assertThat(TestNodeClient.ask(set.port(), "SET", "more", "x")).contains("OOM");

            set.awaitPrinted("Raise maxmemory in spec.config, for example to 48mb");
            set.awaitThat("full memory", () -> has(set, "MemoryAvailable", ConditionStatus.FALSE));
            set.awaitThat("Ready", () -> has(set, "Ready", ConditionStatus.TRUE));
            assertThat(set.status().phase()).isEqualTo(Phase.DEGRADED);
            set.awaitThat("a steady state", () -> SteadyState.holds(set.status()));

            set.save(RunningSet.spec(2, "config: {maxmemory: 48mb}"));

            set.awaitThat("MemoryAvailable", () -> has(set, "MemoryAvailable", ConditionStatus.TRUE));
            assertThat(TestNodeClient.ask(set.port(), "SET", "more", "x")).isEqualTo("OK");
            assertThat(set.warnings())
                    .filteredOn(line -> line.contains("MemoryFull"))
                    .hasSize(1);
        } finally {
            set.stop();
        }
    }

    @Test
    void a_set_is_degraded_while_it_lacks_the_replicas_for_a_write(@TempDir Path directory)
            throws IOException, InterruptedException {
        RunningSet set = RunningSet.start(directory, RunningSet.spec(1, "config: {min-replicas-to-write: 1}"));
        try {
            set.awaitDegraded(1, "min-replicas-to-write");
            assertThat(TestNodeClient.ask(set.port(), "SET", "key", "x")).startsWith("-NOREPLICAS");

            set.save(RunningSet.spec(2, "config: {min-replicas-to-write: 1}"));

            set.awaitHealthy(2);
            assertThat(TestNodeClient.ask(set.port(), "SET", "key", "x")).isEqualTo("OK");
        } finally {
            set.stop();
        }
    }

    private static boolean has(RunningSet set, String type, ConditionStatus status) {
        return set.status().conditions().stream()
                .anyMatch(condition -> condition.type().word().equals(type) && condition.status() == status);
    }
}
