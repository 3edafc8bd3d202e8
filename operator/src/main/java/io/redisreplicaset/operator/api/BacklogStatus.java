package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/// `status.nodes[].backlog`: the replication backlog of a data node.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BacklogStatus(
        @JsonPropertyDescription("The backlog holds at least this many seconds of writes: 0, 60, 600 or 3600.")
        int reachSeconds,

        @JsonPropertyDescription("Why the backlog cannot be kept on disk.") @Size(max = MAX_CHARS)
        String diskError,

        @JsonPropertyDescription("Name or address of the replica for which writes were slowed recently.")
        @Size(max = MAX_CHARS)
        String throttledBy) {
    static final int MAX_CHARS = 320;

    public BacklogStatus {
        diskError = Absent.orEmpty(diskError, MAX_CHARS);
        throttledBy = Absent.orEmpty(throttledBy, MAX_CHARS);
    }
}
