package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// The outcome of comparing the data of a set's members.
public enum VerificationResult {
    /// Every member was compared, and all have the same data.
    @JsonProperty("Equal")
    EQUAL,

    /// At least two members had different data at the same replication offset.
    @JsonProperty("Mismatch")
    MISMATCH,

    /// No mismatch was found, but not everything could be compared.
    @JsonProperty("Inconclusive")
    INCONCLUSIVE
}
