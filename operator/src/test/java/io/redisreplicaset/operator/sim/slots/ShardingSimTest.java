package io.redisreplicaset.operator.sim.slots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `-Dsim.first=<seed> -Dsim.seeds=<count>` selects other seeds, and `-Dsim.trace=true` prints every step.
final class ShardingSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 1_000);

    /// About half of the usual counts. Fewer events mean that the runs no longer exercise the protocol.
    private static final Map<String, Long> MIN_EVENTS_PER_1000_SEEDS = Map.of(
            "changes of owner",
            450L,
            "committed writes",
            7_000L,
            "deleted shards",
            150L,
            "failovers",
            2_700L,
            "lost statuses",
            250L,
            "unproven elections",
            650L);

    /// The counts of fewer seeds vary too much, as when one seed is replayed.
    private static final long MIN_COUNTED_SEEDS = 200;

    /// Returns the counts of the events up to the end of the faults.
    static Map<String, Long> run(long seed, Tampering bug, boolean hasVolumes) {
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
        if (SEEDS >= MIN_COUNTED_SEEDS) {
            MIN_EVENTS_PER_1000_SEEDS.forEach((event, minimum) -> assertThat(totals.getOrDefault(event, 0L))
                    .as(event)
                    .isGreaterThanOrEqualTo(minimum * SEEDS / 1_000));
        }
    }

    @Test
    void a_seed_reproduces_its_run() {
        assertThat(run(FIRST, Tampering.NONE, true)).isEqualTo(run(FIRST, Tampering.NONE, true));
    }

    @ParameterizedTest
    @EnumSource
    void an_injected_bug_violates_its_invariant_in_a_script_that_passes_without_it(SlotBug bug) {
        play(bug, Tampering.NONE);
        assertThatThrownBy(() -> play(bug, bug))
                .isInstanceOf(Invariants.Violation.class)
                .hasMessageStartingWith(bug.invariant);
    }

    private static void play(SlotBug scriptOf, Tampering injected) {
        BugScripts.play(scriptOf, new Script(new World(1, injected, scriptOf.needsVolumes())))
                .recover();
    }
}
