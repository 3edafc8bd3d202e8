package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Durability QuorumFsync, where a killed process loses all that is not fsynced. `-Dsim.first` and `-Dsim.seeds` are
/// those of [FailoverSimTest].
final class PowerCutSimTest {
    private static final long FIRST = Long.getLong("sim.first", 1);
    private static final long SEEDS = Long.getLong("sim.seeds", 100);

    private static void cutPower(Sim sim) {
        for (NodeProcess process : List.copyOf(sim.cluster().processes())) {
            sim.trace().add(process.name(), "POWER_CUT");
            sim.cluster().kill(process.pod(), true);
        }
    }

    @Test
    void random_faults_with_power_cuts_violate_no_invariant() {
        long whole = LongStream.range(FIRST, FIRST + SEEDS)
                .parallel()
                .filter(seed -> {
                    SimRun run = new SimRun(seed, Mutation.NONE, SimSettings::fsynced);
                    new SplittableRandom(seed)
                            .longs(seed % 3, VirtualTime.SECOND, 10 * VirtualTime.SECOND)
                            .forEach(nanos -> run.sim().time().after(nanos, () -> cutPower(run.sim())));
                    return run.run() == SimRun.End.WHOLE;
                })
                .count();

        System.out.println(
                "power cuts: " + whole + " of " + SEEDS + " sets are whole, the others blocked as they must be");
        assertThat(whole).isGreaterThanOrEqualTo(SEEDS * 3 / 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n-0", "n-1"})
    void an_acknowledged_write_survives_a_power_cut_and_the_loss_of_either_disk_that_has_it(String lost) {
        Schedule at = new Schedule(SimSettings.of(3, Durability.QUORUM_FSYNC), Mutation.NONE).started();
        at.cut("n-0", "n-2");
        ScriptedClient client = at.clientOf("n-0");
        int write = client.write();

        at.immediatelyWhen(() -> client.isDone(write), () -> cutPower(at.sim()));
        at.healAll();
        at.loseDisk(lost);
        at.awaitConvergence();

        assertThat(at.node("n-2").data().end().writes().get(write)).isTrue();
    }
}
