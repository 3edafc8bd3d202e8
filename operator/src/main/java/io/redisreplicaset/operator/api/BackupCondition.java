package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;

/// The `Completed` condition, the only entry of a backup's `status.conditions`. It exists for tools such as `kubectl
/// wait`.
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupCondition(
        @JsonPropertyDescription("Completed: the backup can be restored.") @Required @Size(max = 63)
        String type,

        @JsonPropertyDescription("True or False.") @Required ConditionStatus status,

        @JsonPropertyDescription("The backup's phase.") @Required @Size(max = SetCondition.MAX_REASON_CHARS)
        String reason,

        @JsonPropertyDescription("A human-readable explanation.") @Required @Size(max = SetCondition.MAX_MESSAGE_CHARS)
        String message,

        @JsonPropertyDescription("When the phase last changed.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant lastTransitionTime) {}
