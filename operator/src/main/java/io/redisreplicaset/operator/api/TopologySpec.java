package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/// `spec.topology`: the shape of replication (star, chain or tree) and the spread over zones.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!has(self.maxFanOut) || self.type == 'Tree'",
        fieldPath = ".maxFanOut",
        message = "maxFanOut needs type Tree")
public record TopologySpec(
        @JsonPropertyDescription("Star: every replica follows the master. Chain: each replica follows the one before"
                + " it, so the master feeds a single replica. Tree: each node feeds up to maxFanOut"
                + " replicas. Can be changed at any time; replicas are repointed without a restart.")
        @Default("Star")
        TopologyType type,

        @JsonPropertyDescription("How many replicas a node of a Tree feeds. While a node is down, the one above it"
                + " feeds its replicas as well. Default: 2.")
        @Min(1)
        @Max(Bounds.MAX_FAN_OUT)
        @Nullable
        Integer maxFanOut,

        @JsonPropertyDescription("Spreads the nodes evenly over zones. Preferred: where that is possible. Required: a"
                + " pod waits rather than make the spread uneven. A change is a rolling update.")
        @Nullable
        ZoneSpread zoneSpread) {}
