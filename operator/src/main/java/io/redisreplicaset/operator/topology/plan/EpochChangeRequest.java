package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Optional;

/// A planner's request for a change that needs a new epoch, which only the failover state machine may execute.
public sealed interface EpochChangeRequest {
    String reason();

    /// Requests a switchover. Without a target, the failover state machine chooses one.
    record Switchover(Optional<String> target, String reason) implements EpochChangeRequest {}

    /// Requests a new voter group under the same master.
    record ChangeVoters(VoterGroup group, String reason) implements EpochChangeRequest {}
}
