package io.redisreplicaset.datanode.engine.limits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `-Dsim.first=<seed> -Dsim.seeds=<count>` selects other seeds.
final class FlowSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 280);

    @Test
    void replicas_catch_up_within_bounded_buffers_while_writes_keep_running() {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            run(seed);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {712_696, 720_802})
    void a_disk_that_gains_space_does_not_extend_the_time_of_an_outside_replica(long seed) {
        run(seed);
    }

    private static void run(long seed) {
        FlowScenario scenario = FlowScenario.of(seed);
        try {
            new FlowSim(scenario).run();
        } catch (AssertionError failure) {
            throw new AssertionError(
                    failure.getMessage() + "\n" + scenario + "\nAgain: -Dsim.first=" + seed + " -Dsim.seeds=1",
                    failure);
        }
    }
}
