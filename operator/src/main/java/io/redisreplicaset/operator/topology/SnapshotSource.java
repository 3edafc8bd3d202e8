package io.redisreplicaset.operator.topology;

import java.util.Comparator;
import java.util.Optional;

/// The node whose volume a snapshot is taken of.
public final class SnapshotSource {
    private SnapshotSource() {}

    /// The synced replica that holds the most, so that the master's clients feel nothing; else the master.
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
