package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.util.List;

/// Keeps a bootstrap open while the data node whose data it found is away. After a lost status the open attempt is the
/// only record of that data, so the next bootstrap would start empty without a report.
final class AbsentDataHolder {
    private AbsentDataHolder() {}

    /// Returns `step`, unless it aborts such a bootstrap.
    static FailoverStep awaitedIn(FailoverStep step, Attempt open, ClusterView view) {
        if (!isOnlyRecordOfData(open, view) || !closesAttempt(step) || DataLossElection.isApproved(view)) {
            return step;
        }
        Voter holder = open.target().orElseThrow();
        String why = BootstrapElection.waitingFor(holder);
        return BlockedElection.step(
                view,
                step.memory(),
                why,
                new ElectionResult.Lacking(why, true),
                TopologyPlanner.recall(view, List.of(holder)));
    }

    /// Inherited volumes and restores are known from the resource, and never start empty unasked.
    private static boolean isOnlyRecordOfData(Attempt open, ClusterView view) {
        return open.kind() == FailoverKind.BOOTSTRAP
                && open.target().isPresent()
                && !view.record().isInitialized()
                && view.intent().disks() == StorageKind.VOLUMES
                && !view.intent().isRestored()
                && view.observed().nodes().stream()
                        .flatMap(node -> view.fresh(node).stream())
                        .noneMatch(NodeStatus::hasHistory);
    }

    private static boolean closesAttempt(FailoverStep step) {
        return step.actions().stream()
                .anyMatch(action -> action instanceof Action.SaveRecord save
                        && save.record().attempt().isEmpty());
    }
}
