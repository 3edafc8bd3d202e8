package io.redisreplicaset.datanode.wire;

import static io.redisreplicaset.datanode.wire.ShardedSet.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.slots.Migration;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Migrated keys reach the target's disks before the source deletes them. No save point fires in these tests.
final class SlotSavesIT {
    /// Has the hash tag `{a}`.
    private static final SlotSet SLOTS = SlotSet.of(8192, 16_383);

    private static final int SOURCE = 0;
    private static final int TARGET = 1;

    @ParameterizedTest
    @ValueSource(strings = {"no", "yes"})
    void migrated_keys_survive_a_kill_of_the_target(String appendOnly, @TempDir Path directory) throws IOException {
        try (ShardedSet set = start(directory, 1, appendOnly)) {
            set.migrate(SLOTS, TARGET);

            assertKeysSurviveAKill(set);
        }
    }

    @Test
    void the_source_keeps_migrated_keys_until_a_majority_of_the_target_has_saved_them(@TempDir Path directory)
            throws IOException {
        try (ShardedSet set = start(directory, 2, "no")) {
            Member slow = set.replica(TARGET);
            assertThat(call(slow, "CONFIG SET rdb-key-save-delay 100000000")).isEqualTo("OK");
            Migration migration = set.handOver(SLOTS, TARGET);

            assertThat(call(set.master(TARGET), "SET {a}3 v")).isEqualTo("OK");
            assertThat(call(set.master(TARGET), "SAVE")).isEqualTo("OK");
            assertThat(set.report(TARGET)).containsEntry("unsaved", "1");
            for (int shard : List.of(SOURCE, TARGET)) {
                set.awaitReplicas(shard);
                set.elect(shard, set.replica(shard), true);
                set.awaitReport(shard, report -> "1".equals(report.get("soleMaster")));
            }
            assertThat(set.report(TARGET)).containsEntry("unsaved", "1");
            assertThat(set.report(SOURCE)).containsEntry("hiddenKeys", "2");

            assertThat(call(slow, "CONFIG SET rdb-key-save-delay 0")).isEqualTo("OK");
            assertThat(set.awaitOutcome(migration)).isTrue();
            assertKeysSurviveAKill(set);
        }
    }

    private static ShardedSet start(Path directory, int nodes, String appendOnly) throws IOException {
        ShardedSet set = ShardedSet.start(
                directory,
                2,
                nodes,
                "--save",
                "3600 1",
                "--appendonly",
                appendOnly,
                "--appendfsync",
                "no",
                "--replicaset-durability",
                "async",
                "--replicaset-isolation-timeout",
                "200");
        set.assign("0-16383");
        assertThat(call(set.master(SOURCE), "MSET {a}1 v {a}2 v")).isEqualTo("OK");
        return set;
    }

    private static void assertKeysSurviveAKill(ShardedSet set) throws IOException {
        set.killAndRestart(TARGET);
        set.elect(TARGET, set.nodes(TARGET).getFirst(), false);
        set.assign("0-8191", "8192-16383");

        assertThat(call(set.master(TARGET), "EXISTS {a}1 {a}2")).isEqualTo("2");
    }
}
