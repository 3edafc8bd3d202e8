package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds and ranks the replicas that could become master in a switchover.
public final class SwitchoverTargets {
    private static final Comparator<Voter> INDIFFERENT = (_, _) -> 0;

    private SwitchoverTargets() {}

    /// Returns the voters that are responsive, synced, intact, not shutting down, and able to persist a promise. One
    /// that is fenced by annotation or being scaled down qualifies only if the set would otherwise stop accepting
    /// writes.
    public static List<Voter> all(ClusterView view) {
        return view.record().config().voters().stream()
                .filter(voter -> !view.record().isMaster(voter.name()))
                .filter(voter -> isInService(view, voter) || isStopgap(view, voter))
                .filter(voter -> view.observed()
                        .disk(voter)
                        .filter(node -> !node.deleting())
                        .isPresent())
                .filter(voter -> view.fresh(voter)
                        .filter(status -> view.isSynced(status)
                                && status.intact()
                                && !status.shuttingDown()
                                && status.canPromise())
                        .isPresent())
                .toList();
    }

    static boolean isInService(ClusterView view, Voter voter) {
        return view.intent().wants(voter.name()) && !view.intent().fences(voter.name());
    }

    private static boolean isStopgap(ClusterView view, Voter voter) {
        return isUrgent(view)
                && view.fresh(voter).filter(NodeStatus::hasHealthyDisk).isPresent();
    }

    /// Returns the best switchover target. The criteria, in order: healthy disk (a master must save), in service, no
    /// replication error, Kubernetes node not draining, priority not 0, current revision, priority, warmed up,
    /// lowest ordinal. Offsets do not matter, because the switchover waits for the target to catch up.
    public static Optional<Voter> best(ClusterView view) {
        return best(view, INDIFFERENT);
    }

    /// Returns the best target using an extra criterion. `preference` ranks after Kubernetes node and revision, which
    /// may be the reason for the switchover, but before them if the switchover is urgent.
    public static Optional<Voter> best(ClusterView view, Comparator<Voter> preference) {
        return all(view).stream()
                .min(Comparator.comparing((Voter voter) ->
                                !view.fresh(voter).orElseThrow().hasHealthyDisk())
                        .thenComparing(isUrgent(view) ? preference : INDIFFERENT)
                        .thenComparing(voter -> !isInService(view, voter))
                        .thenComparing(voter -> view.fresh(voter).orElseThrow().hasFailedToApply())
                        .thenComparing(voter -> view.observed().hosts().isLeaving(voter.name()))
                        .thenComparing(voter -> view.fresh(voter).orElseThrow().isLastResort())
                        .thenComparing(voter -> !view.observed()
                                .node(voter.name())
                                .orElseThrow()
                                .revision()
                                .equals(view.intent().revision()))
                        .thenComparing(preference)
                        .thenComparingInt(
                                voter -> view.fresh(voter).orElseThrow().priority())
                        .thenComparing(voter -> !isWarm(view, voter))
                        .thenComparingInt(voter -> SetIntent.ordinalOf(voter.name())));
    }

    /// Whether the master is shutting down or its disk is failing, so that pausing writes costs less than waiting.
    public static boolean isUrgent(ClusterView view) {
        return view.record()
                .master()
                .flatMap(master -> view.observed().disk(master.node()))
                .filter(node -> node.deleting()
                        || view.fresh(node)
                                .filter(status -> status.shuttingDown() || !status.hasHealthyDisk())
                                .isPresent())
                .isPresent();
    }

    /// Whether the process has warmed up. It is slow in its first seconds, which clients would notice.
    private static boolean isWarm(ClusterView view, Voter voter) {
        return view.observed()
                .node(voter.name())
                .flatMap(ObservedNode::readySince)
                .filter(since -> !since.plus(Deadlines.WARM).isAfter(view.now()))
                .isPresent();
    }
}
