package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;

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
        Instant at) {

    public LastDataLossStatus {
        how = Absent.orEmpty(how, FailoverStatus.MAX_REASON_CHARS);
    }
}
