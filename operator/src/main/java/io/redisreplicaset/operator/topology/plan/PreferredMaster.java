package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Comparator;
import java.util.Optional;

/// The switchover that honours `replica-priority` after an election has promoted the voter with the most data.
public final class PreferredMaster {
    private PreferredMaster() {}

    /// Requests a switchover from a master with `replica-priority 0` whenever another data node can take and keep the
    /// role.
    static Optional<EpochChangeRequest> inPlaceOfLastResort(ClusterView view) {
        return view.servingMaster()
                .filter(NodeStatus::isLastResort)
                .flatMap(master -> SwitchoverTargets.best(view).filter(target -> isPreferred(view, target, master)))
                .map(_ -> new EpochChangeRequest.Switchover(
                        Optional.empty(), nameOfMaster(view) + " has replica-priority 0"));
    }

    /// Requests a switchover to a replica with a better `replica-priority` that the failover passed over. As with
    /// Sentinel, the failed master does not get its role back.
    ///
    /// @param failed the previous master
    public static Optional<EpochChangeRequest> afterFailover(ClusterView view, Optional<Voter> failed) {
        return view.servingMaster()
                .flatMap(master -> SwitchoverTargets.all(view).stream()
                        .filter(target -> !failed.map(Voter::name).equals(Optional.of(target.name())))
                        .filter(target -> isPreferred(view, target, master))
                        .min(Comparator.comparingLong(
                                target -> view.fresh(target).orElseThrow().priorityRank())))
                .map(target -> new EpochChangeRequest.Switchover(
                        Optional.of(target.name()),
                        "replica-priority prefers " + target.name() + " to " + nameOfMaster(view)));
    }

    /// Whether the target has a better priority than the master, and no other rule would switch away from it again.
    private static boolean isPreferred(ClusterView view, Voter target, NodeStatus master) {
        NodeStatus status = view.fresh(target).orElseThrow();
        return status.priorityRank() < master.priorityRank()
                && status.hasHealthyDisk()
                && !status.hasFailedToApply()
                && SwitchoverTargets.isInService(view, target)
                && !view.observed().hosts().isLeaving(target.name())
                && (isUpToDate(view, target.name()) || !isUpToDate(view, nameOfMaster(view)));
    }

    private static boolean isUpToDate(ClusterView view, String name) {
        return view.observed()
                .node(name)
                .filter(node -> node.revision().equals(view.intent().revision()))
                .isPresent();
    }

    private static String nameOfMaster(ClusterView view) {
        return view.record().master().orElseThrow().node().name();
    }
}
