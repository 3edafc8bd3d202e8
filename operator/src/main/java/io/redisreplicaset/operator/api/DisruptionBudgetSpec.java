package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/// `spec.podDisruptionBudget`: whether the set has a PDB, and how many pods may be evicted at once.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DisruptionBudgetSpec(
        @JsonPropertyDescription("Whether the set has a PodDisruptionBudget.") @Default("true")
        boolean enabled,

        @JsonPropertyDescription("How many data nodes may be evicted at a time. A value above 1 must leave a majority.")
        @Default("1")
        @Min(1)
        @Max(Bounds.MAX_UNAVAILABLE)
        int maxUnavailable) {}
