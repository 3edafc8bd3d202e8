package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.util.List;

/// How urgently a replica set needs an operator to act. A standby operator uses this to decide whether to take over.
public enum Urgency {
    /// Nothing is urgent: the master is serving clients, and all data nodes are reachable.
    NONE,

    /// A data node is unresponsive, the master is not serving, or an election is in progress.
    DEGRADED,

    /// The master is down and a new one could be elected, but no operator has started the failover.
    FAILOVER_DUE;

    static Urgency of(ClusterView view, FailoverStep step) {
        if (view.record().attempt().isPresent()) {
            return DEGRADED;
        }
        if (step.actions().stream().anyMatch(Urgency::isFailover)) {
            return FAILOVER_DUE;
        }
        boolean isHealthy = view.servingMaster().isPresent()
                && view.observed().nodes().stream()
                        .allMatch(node -> view.fresh(node).isPresent());
        return isHealthy || view.intent().maintenance().hibernated() ? NONE : DEGRADED;
    }

    /// Returns a copy of the step with only its urgent actions. Creating or deleting pods and starting a planned
    /// change, such as a switchover, are left to the next full reconcile.
    static FailoverStep urgentPart(ClusterView view, FailoverStep step) {
        List<Action> urgent = step.actions().stream()
                .filter(action -> switch (action) {
                    case Action.CreateNode _, Action.DeleteNode _, Action.TrySave _, Action.DeferStop _ -> false;
                    case Action.SaveRecord _ -> view.record().attempt().isPresent() || isFailover(action);
                    case Action.NodeRequest _,
                            Action.Label _,
                            Action.RouteClients _,
                            Action.Emit _,
                            Action.WaitUntil _ -> true;
                })
                .toList();
        return new FailoverStep(urgent, step.memory(), step.phase(), step.phaseReason());
    }

    /// Whether the failover step has any action other than waiting or reporting.
    static boolean hasWork(FailoverStep step) {
        return step.actions().stream()
                .anyMatch(action -> !(action instanceof Action.WaitUntil
                        || action instanceof Action.Emit
                        || action instanceof Action.DeferStop));
    }

    private static boolean isFailover(Action action) {
        return action instanceof Action.SaveRecord save
                && save.record()
                        .attempt()
                        .filter(attempt -> attempt.kind() == FailoverKind.FAILOVER)
                        .isPresent();
    }
}
