package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/// `status.unreplicatedWrites`: acknowledged writes that a write quorum of the voters may lack.
@JsonIgnoreProperties(ignoreUnknown = true)
public record UnreplicatedWritesStatus(
        @JsonPropertyDescription("Epoch of the data with which a master of new voters was chosen, or 0."
                + " An election whose winner lacks that data is a data loss.")
        long epoch,

        @JsonPropertyDescription("Replication offset of that data.")
        long offset,

        @JsonPropertyDescription("Whether an Async master may have acknowledged writes during a change of durability."
                + " A failover then reports a possible loss, as in Async.")
        boolean async) {}
