package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/// One entry of a sharded set's `status.migrations`.
@JsonIgnoreProperties(ignoreUnknown = true)
public record MigrationStatus(
        @JsonPropertyDescription("Index of the shard that the slots leave.") @Required
        int source,

        @JsonPropertyDescription("Index of the shard that receives them.") @Required
        int target,

        @JsonPropertyDescription("The ranges of hash slots.") @Required @Size(max = ShardStatus.MAX_SLOTS_CHARS)
        String slots,

        @JsonPropertyDescription("Connecting, Copying, HandingOver or CleaningUp.") @Required @Size(max = 32)
        String stage,

        @JsonPropertyDescription("Percentage of the keys that have been copied.")
        int percent) {}
