package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;

/// `status.nodes[].lastFullSync`: the running or last full sync of a data node.
@JsonIgnoreProperties(ignoreUnknown = true)
public record FullSyncStatus(
        @JsonPropertyDescription("Name of the data node that sent the data.") @Required @Size(max = 63)
        String from,

        @JsonPropertyDescription("Why a partial resync was impossible, such as NoHistory or BacklogExceeded.")
        @Required
        @Size(max = MAX_REASON_CHARS)
        String reason,

        @JsonPropertyDescription("Number of attempts so far.") @Required
        int attempts,

        @JsonPropertyDescription("When the last attempt began.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant at) {
    static final int MAX_REASON_CHARS = 63;

    public FullSyncStatus {
        reason = Absent.orEmpty(reason, MAX_REASON_CHARS);
    }
}
