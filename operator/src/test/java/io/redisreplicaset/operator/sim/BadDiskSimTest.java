package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// One disk becomes permanently read-only while another data node is temporarily frozen. Whatever switchovers the user
/// requests, the set has a master within a bounded time, as long as a majority that includes the master is available.
final class BadDiskSimTest {
    private static final int SEEDS = 300;
    private static final long TIMEOUT = 20 * VirtualTime.SECOND;

    private static boolean takesWrites(Sim sim) {
        return sim.cluster().processes().stream()
                .anyMatch(node -> !node.pod().isFrozen()
                        && node.isMaster()
                        && node.now() < node.membership().writesOpenUntilNanos());
    }

    private static String anyNode(SplittableRandom random) {
        return "n-" + random.nextInt(3);
    }

    private static void run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Durability durability = random.nextBoolean() ? Durability.ASYNC : Durability.QUORUM;
        Schedule at = new Schedule(SimSettings.of(3, durability), Mutation.NONE).started();
        Sim sim = at.sim();
        String master = sim.store()
                .record()
                .master()
                .map(MasterRecord::node)
                .orElseThrow()
                .name();
        String away = "n-" + (1 + random.nextInt(2));
        String bad = random.nextInt(3) > 0 ? master : anyNode(random);
        sim.randomizeTiming();

        at.pod(away).freeze();
        sim.time().after(random.nextLong(8_000) * VirtualTime.MS, () -> {
            sim.trace().add(bad, "READ_ONLY_DISK");
            at.pod(bad).disk().isReadOnlyUntil(Long.MAX_VALUE);
        });
        for (int i = 0; i < 3; i++) {
            String wanted = anyNode(random);
            long when = random.nextLong(8_000) * VirtualTime.MS;
            sim.time().after(when, () -> sim.changeIntent(it -> IntentChange.switchover(it, Optional.of(wanted))));
        }
        at.advance(8_000);

        assertThat(sim.runUntil(() -> takesWrites(sim), TIMEOUT))
                .as(
                        "a master while %s is away, seed %d: %s",
                        away, seed, sim.trace().tail())
                .isTrue();
        at.advance(10_000);
        assertThat(sim.runUntil(() -> takesWrites(sim), VirtualTime.SECOND))
                .as(
                        "a master still takes writes, seed %d: %s",
                        seed, sim.trace().tail())
                .isTrue();
        at.pod(away).thaw();
        at.advance(20_000);
        assertThat(sim.runUntil(() -> takesWrites(sim), VirtualTime.SECOND))
                .as("a master when all are back, seed %d: %s", seed, sim.trace().tail())
                .isTrue();
    }

    @Test
    void a_set_with_one_failing_disk_has_a_master_while_a_majority_is_up() {
        long first = Long.getLong("sim.first", 1);
        for (long seed = first; seed < first + SEEDS; seed++) {
            run(seed);
        }
    }
}
