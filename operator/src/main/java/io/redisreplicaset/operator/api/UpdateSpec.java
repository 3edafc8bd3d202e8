package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/// `spec.update`: the pace of a rolling update, and whether replacing the master needs approval.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UpdateSpec(
        @JsonPropertyDescription("Automatic: the master switches over and is replaced after the replicas. Supervised:"
                + " that step waits until the annotation redisreplicaset.io/approve-master-update names"
                + " status.revision.")
        @Default("Automatic")
        MasterUpdate master,

        @JsonPropertyDescription("How long all other nodes must have been ready before the next one is replaced.")
        @Default("1")
        @Min(1)
        @Max(Bounds.MAX_STABILIZATION_SECONDS)
        int stabilizationSeconds,

        @JsonPropertyDescription("No node is replaced while another one is further behind the master than this."
                + " Default: being synced is enough.")
        @Min(0)
        @Max(Bounds.MAX_LAG_BYTES)
        @Nullable
        Integer maxLagBytes) {}
