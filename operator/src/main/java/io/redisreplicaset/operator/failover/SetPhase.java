package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.util.List;
import java.util.Optional;

/// Computes `status.phase` for a replica set whose master is serving. The most urgent phase wins.
final class SetPhase {
    private SetPhase() {}

    static FailoverStep of(ClusterView view, List<Action> actions, CoordinatorState memory) {
        int wanted = view.intent().replicas();
        long serving = view.intent().names().stream()
                .filter(name ->
                        view.fresh(name).filter(status -> serves(view, status)).isPresent())
                .count();
        boolean hasOthers =
                view.observed().nodes().stream().anyMatch(node -> !view.intent().wants(node.name()));
        boolean isGrowing = view.record().config().size() < wanted && serving < wanted;
        String count = serving + " of " + wanted + " nodes serve";
        Optional<String> updating = view.record().updatingTo();
        if (updating.isPresent()) {
            return new FailoverStep(actions, memory, Phase.UPDATING, count + ", updating to " + updating.get());
        }
        if (hasOthers) {
            return new FailoverStep(actions, memory, Phase.SCALING, "nodes are being removed");
        }
        if (isGrowing) {
            return new FailoverStep(actions, memory, Phase.SCALING, count);
        }
        return new FailoverStep(actions, memory, serving < wanted ? Phase.DEGRADED : Phase.RUNNING, count);
    }

    /// Whether the node is a working master or a synced replica. Its reported role alone is not trusted, because
    /// the cached status of a just-replaced master still says "master".
    private static boolean serves(ClusterView view, NodeStatus status) {
        boolean isMaster = view.servingMaster().filter(status::equals).isPresent();
        return isMaster ? !view.busyNodes().isBusy(status) : view.isSynced(status);
    }
}
