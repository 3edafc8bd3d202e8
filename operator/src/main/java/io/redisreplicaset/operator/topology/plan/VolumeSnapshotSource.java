package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.util.Comparator;
import java.util.Optional;

/// Chooses the data node whose PVC is used for a VolumeSnapshot.
public final class VolumeSnapshotSource {
    private VolumeSnapshotSource() {}

    /// Prefers the most up-to-date synced replica, to keep the load off the master, and falls back to the master.
    public static Optional<ObservedNode> of(ClusterView view) {
        return view.wantedNodes().stream()
                .filter(node -> view.servingMaster().isPresent() && !node.deleting())
                .filter(node -> view.fresh(node)
                        .filter(status -> status.hasHealthyDisk() && !status.hasFailedToApply())
                        .filter(status -> view.record().isMaster(node.name()) || view.isSynced(status))
                        .isPresent())
                .max(Comparator.comparing((ObservedNode node) -> !view.record().isMaster(node.name()))
                        .thenComparing(node -> view.fresh(node).orElseThrow().position()));
    }
}
