package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import java.io.IOException;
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
        this.cluster = new SimCluster(world, 0);
    }

    /// Runs a seed, and throws an error with the end of its trace if a check fails.
    ///
    /// @param directory receives the volumes, which are emptied at the end
    static Trace run(long seed, Path directory) throws IOException {
        Timeline time = new Timeline(seed);
        EngineSim sim = new EngineSim(World.of(time, Scenario.of(seed, time), directory));
        return sim.world.run(seed, List.of(sim.cluster), sim::run);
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
        if (world.scenario().appendOnly()) {
            rounds.damageRewrittenAof();
            checks.awaitRecovery(clients);
        }
    }
}
