package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/// `spec.persistence.autoGrow`: automatic expansion of PVCs that are filling up.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AutoGrowSpec(
        @JsonPropertyDescription("The maximum size to which a PVC is expanded automatically.") @Required @Nullable
        Quantity maxSize) {}
