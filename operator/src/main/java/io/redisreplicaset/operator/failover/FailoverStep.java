package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.ArrayList;
import java.util.List;

/// The output of one state machine step: the actions, the new in-memory state, and the phase with its reason.
public record FailoverStep(List<Action> actions, CoordinatorState memory, Phase phase, String phaseReason) {
    public FailoverStep {
        actions = List.copyOf(actions);
    }

    FailoverStep with(List<Action> more) {
        List<Action> all = new ArrayList<>(actions);
        all.addAll(more);
        return new FailoverStep(all, memory, phase, phaseReason);
    }

    /// Returns a copy whose phase reason also mentions a pending change that cannot start yet.
    FailoverStep butWaiting(String what) {
        return new FailoverStep(actions, memory, phase, phaseReason + "; " + what);
    }
}
