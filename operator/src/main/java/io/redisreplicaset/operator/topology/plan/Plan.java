package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.Optional;

/// The planner's result: actions to execute now, and optionally a request to change the master or the voting nodes.
public record Plan(List<Action> actions, Optional<EpochChangeRequest> request) {
    public Plan {
        actions = List.copyOf(actions);
    }
}
