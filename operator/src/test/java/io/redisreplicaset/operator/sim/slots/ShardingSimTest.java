package io.redisreplicaset.operator.sim.slots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `-Dsim.first=<seed> -Dsim.seeds=<count>` selects other seeds, and `-Dsim.trace=true` prints every step.
final class ShardingSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 1_000);

    /// How many seeds are tried if a change of the code has made a bug's own seed miss it.
    private static final long MAX_SEARCH = 20_000;

    /// Returns the counts of the events up to the end of the faults.
    private static Map<String, Long> run(long seed, Tampering bug, boolean hasVolumes) {
        World world = new World(seed, bug, hasVolumes);
        world.create(0);
        if (world.chance(0.1)) {
            world.shards.values().forEach(Shard::adopt);
        }
        world.shards.values().forEach(Shard::schedule);
        if (world.chance(0.9)) {
            new RecoveryPhase(world).scaleTo(world.intent.shards());
        }
        world.counts.clear();
        new FaultPhase(world).run(world.pick(List.of(500, 1_500)));
        Map<String, Long> counts = Map.copyOf(world.counts);
        new RecoveryPhase(world).run();
        return counts;
    }

    @Test
    void random_faults_violate_no_invariant() {
        runSeeds(false);
    }

    @Test
    void with_volumes_no_saved_write_is_lost() {
        runSeeds(true);
    }

    private static void runSeeds(boolean hasVolumes) {
        Map<String, Long> totals = new TreeMap<>();
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try {
                run(seed, Tampering.NONE, hasVolumes).forEach((event, count) -> totals.merge(event, count, Long::sum));
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        System.out.println(SEEDS + " seeds from " + FIRST + ": " + totals);
    }

    @Test
    void a_seed_reproduces_its_run() {
        assertThat(run(FIRST, Tampering.NONE, true)).isEqualTo(run(FIRST, Tampering.NONE, true));
    }

    @ParameterizedTest
    @EnumSource
    void an_injected_bug_violates_an_invariant_in_a_run_that_passes_without_it(SlotBug bug) {
        long seed = LongStream.range(bug.seed, bug.seed + MAX_SEARCH)
                .filter(candidate -> exposes(candidate, bug))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no seed exposes " + bug));
        System.out.println(bug + " is exposed by seed " + seed);

        assertThat(run(seed, Tampering.NONE, bug.needsVolumes())).isNotNull();
    }

    private static boolean exposes(long seed, SlotBug bug) {
        try {
            run(seed, bug, bug.needsVolumes());
            return false;
        } catch (Invariants.Violation violation) {
            return bug.onlyStalls() || !String.valueOf(violation.getMessage()).startsWith("PROGRESS");
        }
    }
}
