package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Optional;

/// A request to change the master or the voting nodes. Either needs a new epoch (like a Raft term), so only the
/// failover state machine may carry it out.
public sealed interface EpochChangeRequest {
    String reason();

    /// Requests a switchover. Without a target, the failover state machine chooses one.
    record Switchover(Optional<String> target, String reason) implements EpochChangeRequest {}

    /// Requests a change to which data nodes vote in elections. The master stays the same.
    record ChangeVoters(VoterGroup group, String reason) implements EpochChangeRequest {}
}
