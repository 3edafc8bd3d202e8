package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/// `spec.persistence.autoGrow`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record AutoGrowSpec(
        @JsonPropertyDescription("The size beyond which no volume grows by itself.") @Required @Nullable
        Quantity maxSize) {}
