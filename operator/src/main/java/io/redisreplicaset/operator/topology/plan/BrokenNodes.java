package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.StorageKind;
import java.util.List;

/// Gives a changed spec to the outdated data nodes that cannot run, all at once and also without a master. A
/// [RollingUpdate] would wait for the others to serve, so two broken pods would wait for each other.
///
/// No process runs, and a volume outlives its pod. Only the emptyDir of a cache is lost, which its pod could not serve.
/// Waiting would not save it, because no pod with the new spec can mount it. If it held the only copy, the next
/// election reports the loss.
public final class BrokenNodes {
    private BrokenNodes() {}

    static List<Action> replacements(ClusterView view) {
        return view.observed().nodes().stream()
                .filter(node -> isReplaced(view, node))
                .<Action>map(node -> new Action.DeleteNode(node.name(), reason(view, node)))
                .toList();
    }

    private static String reason(ClusterView view, ObservedNode node) {
        boolean losesDisk =
                view.intent().disks() == StorageKind.EMPTY_DIR && node.address().isPresent();
        return "it is not running, and the spec has changed"
                + (losesDisk ? "; any snapshot in its emptyDir is lost" : "");
    }

    static boolean isReplaced(ClusterView view, ObservedNode node) {
        if (view.isUpToDate(node) || node.deleting() || view.record().attempt().isPresent()) {
            return false;
        }
        if (CanaryStart.isNew(view)) {
            return node.failure().isPresent() || node.address().isEmpty();
        }
        return isDown(view, node)
                && view.intent().isInService(node.name())
                && view.intent().maintenance().rolloutGates().hold().isEmpty()
                && (node.address().isEmpty() || !newSpecFails(view));
    }

    /// Whether the data node has never started or keeps failing. Silence alone could be a partition.
    public static boolean isDown(ClusterView view, ObservedNode node) {
        return !new Reachability(view).answers(node)
                && (node.address().isEmpty()
                        || node.failure().filter(NodeFailure::staysDown).isPresent());
    }

    /// A pod that has run may run again, so it keeps its spec while the new one fails elsewhere.
    private static boolean newSpecFails(ClusterView view) {
        return view.wantedNodes().stream()
                .anyMatch(node -> view.isUpToDate(node) && node.failure().isPresent());
    }
}
