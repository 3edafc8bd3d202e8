package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// One entry of `status.conditions`, in Kubernetes' usual shape.
@JsonIgnoreProperties(ignoreUnknown = true)
public record SetCondition(
        @JsonPropertyDescription("Type of the condition.")
        @Required
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        ConditionType type,

        @JsonPropertyDescription("True, False, or Unknown.") @Required
        ConditionStatus status,

        @JsonPropertyDescription("Machine-readable reason, in CamelCase.")
        @Required
        @Size(min = 1, max = MAX_REASON_CHARS)
        String reason,

        @JsonPropertyDescription("Human-readable explanation.") @Required @Size(max = MAX_MESSAGE_CHARS)
        String message,

        @JsonPropertyDescription("When the status last changed.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant lastTransitionTime,

        @JsonPropertyDescription("The metadata.generation that this condition is based on.") @Required
        long observedGeneration) {

    static final int MAX_REASON_CHARS = 128;
    static final int MAX_MESSAGE_CHARS = 1_024;

    public SetCondition {
        message = Absent.orEmpty(message, MAX_MESSAGE_CHARS);
    }

    /// Returns the list with this condition replacing the one of the same type. Keeps `lastTransitionTime` if the
    /// status is unchanged, so that a steady state causes no status writes.
    public List<SetCondition> replacedIn(List<SetCondition> conditions) {
        List<SetCondition> result = new ArrayList<>(conditions.size() + 1);
        boolean placed = false;
        for (SetCondition old : conditions) {
            if (old.type != type) {
                result.add(old);
            } else if (!placed) {
                result.add(old.status == status ? since(old.lastTransitionTime) : this);
                placed = true;
            }
        }
        if (!placed) {
            result.add(this);
        }
        return List.copyOf(result);
    }

    private SetCondition since(Instant transition) {
        return new SetCondition(type, status, reason, message, transition, observedGeneration);
    }
}
