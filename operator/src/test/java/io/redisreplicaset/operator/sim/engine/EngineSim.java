package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// One run: a set starts under load, and must pass the [Checks] after each of its [Rounds].
final class EngineSim {
    private static final int ROUNDS = 4;

    private final World world;
    private final SimCluster cluster;

    private EngineSim(World world) {
        this.world = world;
        this.cluster = new SimCluster(world);
    }

    /// Runs a seed, and throws an error with the end of its trace if a check fails.
    ///
    /// @param directory receives the volumes, which are emptied at the end
    static Trace run(long seed, Path directory) throws IOException {
        World world = World.of(seed, directory);
        EngineSim sim = new EngineSim(world);
        Files.writeString(world.passwordFile(), Scenario.PASSWORD);
        try {
            sim.run();
            return world.trace();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(
                    "seed " + seed + ": " + failure.getMessage() + "\n" + world.scenario() + "\n"
                            + world.trace().tail() + "\nAgain: -Dsim.first=" + seed + " -Dsim.seeds=1",
                    failure);
        } finally {
            sim.cluster.pods().forEach(Pod::destroy);
        }
    }

    private void run() {
        cluster.startOperator();
        History history = new History(world.scenario().durability().waitsForQuorum());
        List<SimClient> clients = Stream.of(Pod.MASTER_PORT, Pod.MASTER_PORT, Pod.MASTER_PORT, Pod.PORT)
                .map(port -> new SimClient(world, cluster, history, port))
                .toList();
        Checks checks = new Checks(world, cluster, history);
        Rounds rounds = new Rounds(world, cluster, checks, clients.getFirst());
        checks.awaitRecovery(clients);
        for (int round = 0; round < ROUNDS; round++) {
            world.time().runFor(world.time().between(500 * MS, 2 * SECOND));
            rounds.run(round);
            checks.awaitRecovery(clients);
        }
    }
}
