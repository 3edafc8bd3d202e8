package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.PeerLinks;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds and ranks the replicas that could become master in a switchover.
public final class SwitchoverTargets {
    private static final Comparator<Voter> INDIFFERENT = (_, _) -> 0;

    private SwitchoverTargets() {}

    /// Returns the replicas that could become master in a switchover. Each must be a responsive, synced voter that
    /// has lost no writes, is not shutting down, and can write its vote to disk. A replica that is cut off from a
    /// quorum does not replace a master that has one.
    ///
    /// A replica that is still catching up, has mismatched data, or was taken out of service or scaled down,
    /// qualifies only if writes would otherwise stop.
    public static List<Voter> all(ClusterView view) {
        PeerLinks links = new PeerLinks(view);
        boolean isMasterCutOff = view.record()
                .master()
                .filter(master -> links.isCutOff(master.node().name()))
                .isPresent();
        return view.record().config().voters().stream()
                .filter(voter -> !view.record().isMaster(voter.name()))
                .filter(voter -> view.intent().isInService(voter.name()) || isStopgap(view, voter))
                .filter(voter -> !view.intent().isMismatched(voter.name()) || isUrgent(view))
                .filter(voter -> view.observed()
                        .disk(voter)
                        .filter(node -> !node.deleting())
                        .isPresent())
                .filter(voter -> view.fresh(voter)
                        .filter(status -> (view.isSynced(status) || (isUrgent(view) && view.isStreaming(status)))
                                && status.intact()
                                && !status.shuttingDown()
                                && status.canPromise())
                        .isPresent())
                .filter(voter -> !links.isCutOff(voter.name()) || isMasterCutOff)
                .toList();
    }

    private static boolean isStopgap(ClusterView view, Voter voter) {
        return isUrgent(view)
                && view.fresh(voter).filter(NodeStatus::hasHealthyDisk).isPresent();
    }

    /// Returns the best replica to promote in a switchover. Offsets do not matter, because the switchover waits for
    /// the replica to catch up. In order of importance, prefers a replica that:
    ///
    /// - is not cut off from a quorum;
    /// - has a healthy disk, since a master must save;
    /// - has no mismatched data;
    /// - has caught up;
    /// - is neither scaled down nor taken out of service;
    /// - has no replication error;
    /// - is not on a draining Kubernetes node;
    /// - has a non-zero `replica-priority`;
    /// - runs the desired pod revision;
    /// - has the best `replica-priority`;
    /// - has warmed up;
    /// - has the lowest ordinal.
    public static Optional<Voter> best(ClusterView view) {
        return best(view, INDIFFERENT);
    }

    /// Returns the best replica to promote, with the caller's `preference` as an extra criterion. Avoiding a
    /// draining Kubernetes node or an outdated pod normally matters more, since that may be the reason for the
    /// switchover. In an urgent switchover, `preference` matters more.
    public static Optional<Voter> best(ClusterView view, Comparator<Voter> preference) {
        return all(view).stream()
                .min(Comparator.comparing((Voter voter) -> new PeerLinks(view).isCutOff(voter.name()))
                        .thenComparing(voter -> !view.fresh(voter).orElseThrow().hasHealthyDisk())
                        .thenComparing(voter -> view.intent().isMismatched(voter.name()))
                        .thenComparing(voter -> !view.isSynced(view.fresh(voter).orElseThrow()))
                        .thenComparing(isUrgent(view) ? preference : INDIFFERENT)
                        .thenComparing(voter -> !view.intent().isInService(voter.name()))
                        .thenComparing(voter -> view.fresh(voter).orElseThrow().hasFailedToApply())
                        .thenComparing(voter -> view.observed().hosts().isLeaving(voter.name()))
                        .thenComparing(voter -> view.fresh(voter).orElseThrow().isLastResort())
                        .thenComparing(voter -> !view.isUpToDate(voter.name()))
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

    /// A process is slow in its first seconds and until its JIT warm-up has ended, which clients would notice.
    private static boolean isWarm(ClusterView view, Voter voter) {
        return view.observed()
                .node(voter.name())
                .filter(node -> view.hasBeenReady(node, Deadlines.WARM))
                .flatMap(view::fresh)
                .filter(status -> !status.cpu().isWarmingUp())
                .isPresent();
    }
}
