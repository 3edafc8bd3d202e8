package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// The current stage of a failover, switchover, bootstrap or change of voters.
public enum FailoverStage {
    /// In a switchover, the master pauses writes while its successor catches up. The status may still show this
    /// stage after voting has begun.
    @JsonProperty("Pausing")
    PAUSING,

    /// The operator is collecting votes. With its vote, a node durably promises to reject masters of earlier epochs.
    @JsonProperty("Fencing")
    FENCING,

    /// The election winner is saved in the status, and may already have been promoted to master.
    @JsonProperty("Promoting")
    PROMOTING
}
