package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.List;
import java.util.Optional;

/// Decides to which replicas a sharded set may move a shard's master. Every other reason to place the master wins, so
/// nothing moves it back.
public final class SpreadTargets {
    private SpreadTargets() {}

    /// Returns the names of the replicas that are as suitable as the master, or none if the user chose the master.
    public static List<String> of(ClusterView view) {
        return view.servingMaster().filter(_ -> !isPlacedByUser(view)).stream()
                .flatMap(master ->
                        SwitchoverTargets.all(view).stream().filter(target -> isSuitable(view, target, master)))
                .map(Voter::name)
                .toList();
    }

    /// Returns the switchover that the sharded set asks for, if it is still current and its target still suitable.
    static Optional<EpochChangeRequest> requested(ClusterView view) {
        return view.intent()
                .maintenance()
                .spread()
                .filter(request -> request.epoch() == view.record().epoch() && of(view).contains(request.target()))
                .map(request -> new EpochChangeRequest.Switchover(
                        Optional.of(request.target()), "the sharded set spreads its masters"));
    }

    private static boolean isPlacedByUser(ClusterView view) {
        return !view.intent().failoverEnabled()
                || view.intent().switchoverTo().isPresent()
                || view.record()
                        .lastFailover()
                        .filter(last -> last.reason().equals(RequestedSwitchover.REASON)
                                && view.record().isMaster(last.to()))
                        .isPresent();
    }

    private static boolean isSuitable(ClusterView view, Voter target, NodeStatus master) {
        NodeStatus status = view.fresh(target).orElseThrow();
        return !status.isLastResort()
                && status.priorityRank() <= master.priorityRank()
                && PreferredMaster.couldStayMaster(view, target);
    }
}
