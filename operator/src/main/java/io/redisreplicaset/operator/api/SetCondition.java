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
import java.util.stream.Stream;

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
        message = MessageText.abbreviate(message, MAX_MESSAGE_CHARS);
    }

    public static SetCondition of(
            ConditionType type, boolean holds, String reason, String message, Instant now, long generation) {
        return new SetCondition(type, ConditionStatus.of(holds), reason, message, now, generation);
    }

    public boolean holds() {
        return status == ConditionStatus.TRUE;
    }

    public boolean showsProblem() {
        return type.healthyStatus().orElse(status) != status;
    }

    /// Whether the reason is that of a Warning Event. A healthy condition can have one, such as `CertificateExpiring`.
    public boolean warns() {
        return Stream.of(Reason.values())
                .anyMatch(each -> each.severity() == Reason.Severity.WARNING
                        && each.word().equals(reason));
    }

    /// Returns this condition with the stored `lastTransitionTime`, unless its status has changed.
    public SetCondition succeeding(SetStatus stored) {
        return stored.condition(type).map(this::succeeding).orElse(this);
    }

    private SetCondition succeeding(SetCondition old) {
        return old.status == status
                ? new SetCondition(type, status, reason, message, old.lastTransitionTime, observedGeneration)
                : this;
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
                result.add(succeeding(old));
                placed = true;
            }
        }
        if (!placed) {
            result.add(this);
        }
        return List.copyOf(result);
    }
}
