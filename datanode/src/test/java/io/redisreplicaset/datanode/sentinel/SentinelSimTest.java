package io.redisreplicaset.datanode.sentinel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Simulates Sentinels under lost, delayed and duplicated messages, partitions, restarts and full disks. Run more seeds
/// with `-Dsentinel.seeds=10000`; replay one with `-Dsentinel.seeds=1 -Dsentinel.firstSeed=N`.
final class SentinelSimTest {
    private static final int FAULTS = 14;
    private static final long HEALING_MILLIS = 180_000;

    @Test
    void under_random_faults_each_epoch_has_at_most_one_leader_and_all_sentinels_converge() {
        long first = Long.getLong("sentinel.firstSeed", 1);
        long count = Long.getLong("sentinel.seeds", 100);
        long promotions = 0;
        for (long seed = first; seed < first + count; seed++) {
            World world = World.converged(seed, 3 + (int) (seed % 3), 1 + (int) (seed % 2));
            try {
                injectFaults(world);
                heal(world);
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("seed " + seed + ": " + broken + "\n" + world.traceText(), broken);
            }
            promotions += world.masters.size() - 1;
        }
        System.out.println(
                "Sentinel simulation: " + count + " seeds from " + first + ", " + promotions + " promotions");
        assertThat(promotions)
                .as("promotions, without which a run proves nothing")
                .isGreaterThanOrEqualTo(count / 2);
    }

    private static void injectFaults(World world) {
        world.lossRate = world.random.nextDouble(0.004);
        world.lateRate = world.random.nextDouble(0.15);
        world.duplicateRate = world.random.nextDouble(0.3);
        for (int i = 0; i < FAULTS; i++) {
            injectFault(world);
            world.run(world.random.nextInt(3000));
        }
    }

    private static void injectFault(World world) {
        SimSentinel sentinel = world.sentinels.get(world.random.nextInt(world.sentinels.size()));
        int millis = world.random.nextInt(8000);
        switch (world.random.nextInt(8)) {
            case 0, 1, 2 -> {
                SimServer master = world.servers.get(sentinel.master() - 6380);
                master.kill();
                world.after(millis, master::start);
            }
            case 3 -> {
                world.endpoints().forEach(party -> party.side = world.random.nextInt(2));
                world.after(millis, () -> {
                    world.endpoints().forEach(party -> party.side = 0);
                    world.cut(_ -> world.happens(0.9));
                });
            }
            case 4 -> {
                sentinel.diskIsFull = true;
                world.after(millis, () -> sentinel.diskIsFull = false);
            }
            case 5 -> world.cut(_ -> world.happens(0.5));
            default -> sentinel.restart();
        }
    }

    private static void heal(World world) {
        world.lossRate = 0;
        world.lateRate = 0;
        world.duplicateRate = 0;
        world.run(8000);
        for (long end = world.now + HEALING_MILLIS; !agrees(world) && world.now < end; ) {
            world.run(2000);
        }
        assertThat(agrees(world)).as("all follow the last of " + world.masters).isTrue();
    }

    private static boolean agrees(World world) {
        Map.Entry<Long, Integer> newest = Objects.requireNonNull(world.masters.lastEntry());
        int master = newest.getValue();
        return world.servers.stream().allMatch(server -> server.upstream == (server.port == master ? 0 : master))
                && world.sentinels.stream()
                        .allMatch(sentinel -> sentinel.master() == master
                                && sentinel.file.contains("sentinel config-epoch m " + newest.getKey()));
    }
}
