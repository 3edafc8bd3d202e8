package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// `status.lastDataLoss`: the last time that the replica set continued after losing data.
@JsonIgnoreProperties(ignoreUnknown = true)
public record LastDataLossStatus(
        @JsonPropertyDescription("Epoch of the first master after the data loss.") @Required
        long epoch,

        @JsonPropertyDescription("What caused or approved the data loss.")
        @Required
        @Size(min = 1, max = FailoverStatus.MAX_REASON_CHARS)
        String how,

        @JsonPropertyDescription("When the data loss was recorded.")
        @Required
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant at,

        @JsonPropertyDescription(
                "The last epoch that may have begun without writes that a majority had, or 0. Set only if this loss is limited to writes that an Async master had not replicated.")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable
        Long replicatedLossEpoch) {

    public LastDataLossStatus {
        how = Absent.orEmpty(how, FailoverStatus.MAX_REASON_CHARS);
    }

    public LastDataLossStatus(long epoch, String how, Instant at) {
        this(epoch, how, at, null);
    }
}
