package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// `status.failover`: the election in progress. Every update checks the resourceVersion, so that two operators cannot
/// reserve the same epoch.
///
/// `kind` or `stage` is null if a newer release wrote a value that this one does not know. The election then exists,
/// but its progress is unknown.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record FailoverStatus(
        @JsonPropertyDescription("The epoch that this attempt has reserved.") @Required
        long epoch,

        @JsonPropertyDescription(
                "ID of the operator process that runs this election. No other process may use its" + " votes.")
        @Required
        @Size(min = 1, max = 128)
        String coordinator,

        @JsonPropertyDescription("Kind of the change.")
        @Required
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        FailoverKind kind,

        @JsonPropertyDescription("Current stage of the change.")
        @Required
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        FailoverStage stage,

        @JsonPropertyDescription("The previous master.") @Nullable
        VoterStatus from,

        @JsonPropertyDescription("The intended master. In stage Promoting no other node may be promoted.") @Nullable
        VoterStatus target,

        @JsonPropertyDescription("The new voters. In stage Promoting, those that are sent to the target.") @Nullable
        VoterGroupStatus voters,

        @JsonPropertyDescription("Why the change was started.") @Required @Size(min = 1, max = MAX_REASON_CHARS)
        String reason,

        @JsonPropertyDescription("How long the old master had been unresponsive when it was declared down, in "
                + "milliseconds; -1 if unknown.")
        @Required
        long detectMillis,

        @JsonPropertyDescription("Start time, by the operator's clock.")
        @Required
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant startedAt) {

    static final int MAX_REASON_CHARS = 256;

    public FailoverStatus {
        reason = Absent.orEmpty(reason, MAX_REASON_CHARS);
    }
}
