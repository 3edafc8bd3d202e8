package io.redisreplicaset.operator.sim.slots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that the random faults of [FaultPhase] find each injected bug without the help of [BugScripts].
@Tag("long")
final class FaultMixIT {
    private static final long MAX_SEEDS = 20_000;

    @ParameterizedTest
    @EnumSource
    void random_faults_expose_an_injected_bug_in_a_run_that_passes_without_it(SlotBug bug) {
        long seed = LongStream.rangeClosed(1, MAX_SEEDS)
                .filter(candidate -> exposes(candidate, bug))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no seed exposes " + bug));
        System.out.println(bug + " is exposed by seed " + seed);
        assertThat(ShardingSimTest.run(seed, Tampering.NONE, bug.needsVolumes()))
                .isNotNull();
    }

    private static boolean exposes(long seed, SlotBug bug) {
        try {
            ShardingSimTest.run(seed, bug, bug.needsVolumes());
            return false;
        } catch (Invariants.Violation violation) {
            return bug.onlyStalls() || !String.valueOf(violation.getMessage()).startsWith("PROGRESS");
        }
    }
}
