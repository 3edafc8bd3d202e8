package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.TopologyType;
import io.redisreplicaset.operator.topology.model.MaintenanceIntent;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/// The multi-step operations of a coordinator, each with its trigger and its completion condition.
enum CoordinatorOperation {
    FIRST_START,
    FAILOVER_OF_A_KILLED_MASTER,
    FAILOVER_OF_A_FROZEN_MASTER,
    FAILOVER_OF_A_LOST_DISK,
    EVICTION_OF_THE_MASTER,
    SWITCHOVER,
    ROLLING_UPDATE,
    VOLUME_CHANGE,
    VOLUME_CHANGE_OF_A_SET_OF_ONE,
    SCALING_UP,
    SCALING_DOWN,
    ANOTHER_WRITE_QUORUM,
    REPAIR_OF_A_CHAIN,
    FENCING_OF_THE_MASTER,
    HIBERNATION,
    WAKING_UP;

    private static final long FROZEN = 6 * VirtualTime.SECOND;

    SimSettings settings() {
        SimSettings sized = this == VOLUME_CHANGE_OF_A_SET_OF_ONE
                ? SimSettings.of(1, Durability.ASYNC)
                : SimSettings.of(this == SCALING_DOWN ? 4 : 3, Durability.QUORUM);
        SimSettings set = sized.routingClients().withCoordinators(2);
        return this == REPAIR_OF_A_CHAIN ? set.with(TopologyType.CHAIN) : set;
    }

    /// Brings a newly created set into the state in which this operation starts.
    void prepare(Schedule at) {
        if (this != FIRST_START) {
            at.awaitConvergence();
            at.advance(2_000);
        }
        if (this == WAKING_UP) {
            HIBERNATION.cause(at).run();
            at.until(() -> HIBERNATION.isDone(at));
        }
    }

    Runnable cause(Schedule at) {
        Sim sim = at.sim();
        return switch (this) {
            case FIRST_START -> () -> {};
            case FAILOVER_OF_A_KILLED_MASTER -> () -> at.kill("n-0");
            case FAILOVER_OF_A_FROZEN_MASTER ->
                () -> {
                    at.pod("n-0").freeze();
                    sim.time().after(FROZEN, at.pod("n-0")::thaw);
                };
            case FAILOVER_OF_A_LOST_DISK -> () -> at.loseDisk("n-0");
            case EVICTION_OF_THE_MASTER -> () -> sim.cluster().delete("n-0");
            case SWITCHOVER -> () -> sim.changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2")));
            case ROLLING_UPDATE -> () -> sim.changeIntent(intent -> IntentChange.revision(intent, "r2"));
            case VOLUME_CHANGE, VOLUME_CHANGE_OF_A_SET_OF_ONE -> sim.cluster()::outdateVolumes;
            case SCALING_UP -> () -> sim.changeIntent(intent -> IntentChange.replicas(intent, 4));
            case SCALING_DOWN -> () -> sim.changeIntent(intent -> IntentChange.replicas(intent, 3));
            case ANOTHER_WRITE_QUORUM ->
                () -> sim.changeIntent(intent -> IntentChange.writeQuorum(intent, OptionalInt.of(3)));
            case REPAIR_OF_A_CHAIN -> () -> at.loseDisk("n-1");
            case FENCING_OF_THE_MASTER -> wants(sim, Set.of("n-0"), false);
            case HIBERNATION -> wants(sim, Set.of(), true);
            case WAKING_UP -> wants(sim, Set.of(), false);
        };
    }

    private static Runnable wants(Sim sim, Set<String> fenced, boolean hibernated) {
        return () -> sim.changeIntent(
                intent -> intent.with(new MaintenanceIntent(2, RolloutGates.DEFAULT, fenced, hibernated)));
    }

    boolean isDone(Schedule at) {
        var record = at.sim().store().record();
        boolean hasConverged = new Convergence(at.sim()).isReached();
        return switch (this) {
            case HIBERNATION -> at.sim().cluster().pods().isEmpty();
            case SWITCHOVER -> hasConverged && record.isMaster("n-2");
            case FENCING_OF_THE_MASTER -> hasConverged && !record.isMaster("n-0");
            case EVICTION_OF_THE_MASTER -> hasConverged && record.epoch() > 1;
            case ANOTHER_WRITE_QUORUM -> hasConverged && record.config().writeQuorum() == 3;
            case FAILOVER_OF_A_FROZEN_MASTER -> hasConverged && !at.pod("n-0").isFrozen();
            case FIRST_START,
                    FAILOVER_OF_A_KILLED_MASTER,
                    FAILOVER_OF_A_LOST_DISK,
                    ROLLING_UPDATE,
                    VOLUME_CHANGE,
                    VOLUME_CHANGE_OF_A_SET_OF_ONE,
                    SCALING_UP,
                    SCALING_DOWN,
                    REPAIR_OF_A_CHAIN,
                    WAKING_UP -> hasConverged;
        };
    }
}
