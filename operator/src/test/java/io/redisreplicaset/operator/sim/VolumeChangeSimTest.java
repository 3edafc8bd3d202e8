package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// Replaces all volumes, twice, amid the random faults of [SimRun]. Use `-Dsim.seeds=5000` for a long run.
final class VolumeChangeSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 60);
    private static final long LATEST_EDIT = 10 * VirtualTime.SECOND;

    private static SimRun.End run(long seed) {
        SimRun run = new SimRun(seed, Mutation.NONE);
        Sim sim = run.sim();
        new SplittableRandom(~seed)
                .longs(2, 0, LATEST_EDIT)
                .forEach(delay -> sim.time().after(delay, sim.cluster()::outdateVolumes));
        return run.run();
    }

    @Test
    void random_faults_during_a_volume_change_violate_no_invariant() {
        assertThat(LongStream.range(FIRST, FIRST + SEEDS)
                        .filter(seed ->
                                new SimRun(seed, Mutation.NONE).settings().persistent())
                        .mapToObj(VolumeChangeSimTest::run))
                .contains(SimRun.End.WHOLE);
    }
}
