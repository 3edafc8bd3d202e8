package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.util.List;

/// Starts a new set that has custom configuration with one canary data node, and creates the others once it responds.
/// Invalid configuration then breaks only one node. Without custom configuration all nodes start at once.
///
/// An existing set needs no canary: it gets new configuration by [RollingUpdate], which halts at the first failing
/// node.
final class CanaryStart {
    private CanaryStart() {}

    /// Returns the desired data nodes that do not exist and may be created now.
    static List<String> missing(ClusterView view) {
        List<String> missing = view.intent().names().stream()
                .filter(name -> view.observed().node(name).isEmpty())
                .toList();
        if (!awaitsCanary(view)) {
            return missing;
        }
        return view.observed().nodes().isEmpty() ? missing.subList(0, 1) : List.of();
    }

    static boolean isNew(ClusterView view) {
        return !view.record().isInitialized() && view.record().groups().isEmpty();
    }

    private static boolean awaitsCanary(ClusterView view) {
        return isNew(view)
                && view.intent().hasOwnConfig()
                && view.observed().nodes().stream().noneMatch(node -> hasPassedCanary(view, node));
    }

    /// Whether the remaining data nodes may be created after this first one. True once it responds. Also true if it
    /// times out without an error exit, since a cause such as a full Kubernetes node may not affect the others.
    private static boolean hasPassedCanary(ClusterView view, ObservedNode node) {
        boolean isLate = !node.seenSince().plus(Deadlines.BOOTSTRAP_TIMEOUT).isAfter(view.now());
        return node.status().known().isPresent() || (isLate && !node.refusesToRun());
    }
}
