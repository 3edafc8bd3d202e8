package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// One decision of the failover state machine: the actions to execute, the state to remember for the next step, and the
/// `status.phase` to report.
public record FailoverStep(List<Action> actions, CoordinatorState memory, Phase phase, String phaseReason) {
    public FailoverStep {
        actions = List.copyOf(actions);
    }

    /// The phase that decides whether maintenance may begin. A set that is only full, or unlinked from its source,
    /// counts as `Running`.
    public Phase maintenancePhase(ClusterView view) {
        return phase == Phase.DEGRADED && SetPhase.hasOnlyExternalFault(view) ? Phase.RUNNING : phase;
    }

    FailoverStep with(List<Action> more) {
        List<Action> all = new ArrayList<>(actions);
        all.addAll(more);
        return new FailoverStep(all, memory, phase, phaseReason);
    }

    /// Returns a copy with `what` appended to the status message, to explain why a pending change cannot start yet.
    FailoverStep butWaiting(String what) {
        return new FailoverStep(actions, memory, phase, phaseReason + "; " + what);
    }

    /// Returns a copy whose status message names a stop that only has to wait.
    FailoverStep withPendingStop() {
        return deferredStops(false).findFirst().map(this::butWaiting).orElse(this);
    }

    /// Returns why planned stops are halted until the user acts.
    public List<String> haltedStops() {
        return deferredStops(true).distinct().toList();
    }

    private Stream<String> deferredStops(boolean needsUser) {
        return actions.stream()
                .filter(action -> action instanceof Action.DeferStop stop && stop.needsUser() == needsUser)
                .map(action -> ((Action.DeferStop) action).why());
    }
}
