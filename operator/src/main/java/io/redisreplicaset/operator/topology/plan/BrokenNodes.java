package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import java.util.List;

/// Gives a changed spec to the outdated data nodes that cannot run or load their data, all at once and also without a
/// master. A [RollingUpdate] would wait for the others to serve, so two broken pods would wait for each other.
///
/// No process holds the data, and a volume outlives its pod. Only the emptyDir of a cache is lost, which its pod could
/// not serve.
/// Waiting would not save it, because no pod with the new spec can mount it. If it held the only copy, the next
/// election reports the loss.
public final class BrokenNodes {
    private BrokenNodes() {}

    static List<Action> replacements(ClusterView view) {
        return view.observed().nodes().stream()
                .filter(node -> isReplaced(view, node))
                .flatMap(node -> new StopCheck(view)
                                .ofBroken(node)
                                .map(objection -> objection.defer(RollingUpdate.CHANGE))
                                .orElseGet(() -> List.of(new Action.DeleteNode(node.name(), reason(view, node))))
                                .stream())
                .toList();
    }

    private static String reason(ClusterView view, ObservedNode node) {
        boolean losesDisk = !view.hasVolume(node) && node.address().isPresent();
        return (new Reachability(view).isLoading(node.name()) ? "it has not loaded its data" : "it is not running")
                + ", and the spec has changed" + (losesDisk ? "; any snapshot in its emptyDir is lost" : "");
    }

    static boolean isReplaced(ClusterView view, ObservedNode node) {
        if (view.hasDesiredPod(node)
                || node.deleting()
                || view.record().attempt().isPresent()) {
            return false;
        }
        if (CanaryStart.isNew(view)) {
            return node.failure().isPresent() || node.address().isEmpty() || isDown(view, node);
        }
        return isDown(view, node)
                && view.intent().isInService(node.name())
                && !isHeld(view, node)
                && (node.address().isEmpty() || !newSpecFails(view));
    }

    private static boolean isHeld(ClusterView view, ObservedNode node) {
        return view.intent()
                .maintenance()
                .rolloutGates()
                .hold()
                .filter(hold -> !(hold instanceof RolloutGates.Hold.VolumeRefused && view.hasVolume(node)))
                .isPresent();
    }

    /// Whether the data node has never started, keeps failing, or does not finish loading. Silence alone could be a
    /// partition.
    public static boolean isDown(ClusterView view, ObservedNode node) {
        Reachability reachability = new Reachability(view);
        boolean isOverdue = !node.seenSince().plus(Deadlines.UPDATE_STEP).isAfter(view.now());
        if (reachability.isLoading(node.name())) {
            // A slow load from an emptyDir may still bring back the only copy.
            return isLoadBlocked(node) || (isOverdue && view.hasVolume(node));
        }
        boolean neverStarts = isOverdue
                && view.observed().stopFacts().unstarted().contains(node.name())
                && reachability.isUnreachable(node);
        return !reachability.answers(node)
                && (node.address().isEmpty()
                        || neverStarts
                        || node.failure().filter(NodeFailure::staysDown).isPresent());
    }

    private static boolean isLoadBlocked(ObservedNode node) {
        return node.status() instanceof Observation.Unknown<NodeStatus> unknown && unknown.isLoadBlocked();
    }

    /// A pod that has run may run again, so it keeps its spec while the new one fails elsewhere.
    private static boolean newSpecFails(ClusterView view) {
        return view.wantedNodes().stream()
                .anyMatch(node -> view.hasDesiredPod(node) && (node.failure().isPresent() || isLoadBlocked(node)));
    }
}
