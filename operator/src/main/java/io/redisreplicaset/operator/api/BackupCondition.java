package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;

/// The one entry of a backup's `status.conditions`, for `kubectl wait` and its like.
@JsonIgnoreProperties(ignoreUnknown = true)
public record BackupCondition(
        @JsonPropertyDescription("Completed: the backup can be restored.") @Required @Size(max = 63)
        String type,

        @JsonPropertyDescription("True or False.") @Required ConditionStatus status,

        @JsonPropertyDescription("The phase.") @Required @Size(max = SetCondition.MAX_REASON_CHARS)
        String reason,

        @JsonPropertyDescription("One sentence why, for a person.")
        @Required
        @Size(max = SetCondition.MAX_MESSAGE_CHARS)
        String message,

        @JsonPropertyDescription("When the phase last changed.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant lastTransitionTime) {}
