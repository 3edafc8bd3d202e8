package io.redisreplicaset.operator.sim.engine;

import static io.redisreplicaset.operator.sim.engine.Timeline.MS;
import static io.redisreplicaset.operator.sim.engine.Timeline.SECOND;

import java.util.List;

/// The events that sets which follow each other must survive. None of them loses a write of the primary.
final class SetsFaults {
    /// Longer than the detection timeout, so that the operator and the master have noticed a fault.
    private static final long REACTION_NANOS = 2_500 * MS;

    private final World world;
    private final Timeline time;
    private final SetsChecks checks;

    SetsFaults(World world, SetsChecks checks) {
        this.world = world;
        this.time = world.time();
        this.checks = checks;
    }

    /// Hits a set with a few events, and lets it recover after each. It may be cut off from the other sets throughout.
    void strike(SimCluster set) {
        boolean isCutOff = time.oneIn(3);
        for (long left = time.between(1, 3); left > 0; left--) {
            if (isCutOff) {
                cutOff(set);
            }
            event(set);
            heal(set);
            if (isCutOff) {
                cutOff(set);
            }
            checks.awaitHealthy(set);
        }
        heal(set);
    }

    private void event(SimCluster set) {
        Faults faults = new Faults(world, set);
        // An `Async` set may lose writes whenever its master stops without warning.
        switch (time.random().nextInt(world.scenario().durability().waitsForQuorum() ? 5 : 2)) {
            case 0 -> rollingUpdate(set);
            case 1 -> holdDownReplica(set);
            case 2 -> {
                faults.silence(set.master());
                time.runFor(time.between(0, 2 * REACTION_NANOS));
            }
            default -> faults.overlap();
        }
    }

    void rollingUpdate(SimCluster set) {
        world.trace().add("faults", "rolling update", set.name());
        for (Pod pod : set.pods()) {
            new Faults(world, set).delete(pod);
            checks.awaitHealthy(set);
        }
    }

    /// Empties every volume of a set that is not the primary, and approves the loss.
    void loseAllData(SimCluster set) {
        world.trace().add("faults", "all data lost", set.name());
        set.pods().forEach(new Faults(world, set)::loseVolume);
        time.runFor(REACTION_NANOS);
        set.allowDataLoss();
        checks.awaitHealthy(set);
        time.runFor(REACTION_NANOS);
    }

    /// Leaves the set degraded until [#heal].
    void holdDownReplica(SimCluster set) {
        new Faults(world, set).holdDown(time.anyOf(set.others(set.master())), Pod.Crash.KILL);
        time.runFor(REACTION_NANOS + time.between(0, SECOND));
    }

    void heal(SimCluster set) {
        new Faults(world, set).heal();
    }

    private void cutOff(SimCluster set) {
        world.trace().add("faults", "partition between sets", set.name());
        List<Pod> outside = checks.sets().stream()
                .filter(other -> !other.equals(set))
                .flatMap(other -> other.pods().stream())
                .toList();
        for (Pod pod : set.pods()) {
            for (Pod other : outside) {
                world.network().cut(pod.host(), other.host());
                world.network().cut(other.host(), pod.host());
            }
        }
    }
}
