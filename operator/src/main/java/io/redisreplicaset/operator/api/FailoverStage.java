package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// The current stage of a failover, switchover, bootstrap or change of voters.
public enum FailoverStage {
    /// Switchover only: the master pauses writes while its successor catches up. Nodes may already have voted.
    @JsonProperty("Pausing")
    PAUSING,

    /// The operator is collecting votes. With its vote, a node durably promises to reject masters of earlier epochs.
    @JsonProperty("Fencing")
    FENCING,

    /// The election winner is saved in the status, and may already have been promoted to master.
    @JsonProperty("Promoting")
    PROMOTING
}
