package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// One entry of `status.nodes`. In steady state only the backlog's reach changes, in three steps; replication offsets
/// are in the metrics instead.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record DataNodeStatus(
        @JsonPropertyDescription("Name of the node and of its pod, <set>-<ordinal>.") @Required @Size(min = 1, max = 63)
        String name,

        @JsonPropertyDescription("Role of the data node.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        NodeRole role,

        @JsonPropertyDescription("Name of the node that it replicates from, or the address if that is outside the set.")
        @Size(max = 320)
        @Nullable
        String upstream,

        @JsonPropertyDescription(
                "Whether its pod is ready: it knows its role, is not busy and, as a replica, is a synced, intact voter.")
        boolean ready,

        @JsonPropertyDescription("State of its replication link.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        LinkStatus linkStatus,

        @JsonPropertyDescription("Whether it can prove that it holds every write that it ever acknowledged.")
        boolean intact,

        @JsonPropertyDescription("Spec revision that its pod was created from.") @Size(max = 63) @Nullable
        String revision,

        @JsonPropertyDescription("ID of its disk, which identifies it as a voter.") @Size(max = 40) @Nullable
        String nodeId,

        @JsonPropertyDescription("ID of its process. Changes at each restart.") @Size(max = 40) @Nullable
        String runId,

        @JsonPropertyDescription("Whether one command or script has occupied it for the detection timeout or longer.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean busy,

        @JsonPropertyDescription(
                "Whether it is a replica that answers, but has applied none of its upstream's writes for the detection"
                        + " timeout or longer.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        boolean stalled,

        @JsonPropertyDescription("Its running or last full sync.") @Nullable
        FullSyncStatus lastFullSync,

        @JsonPropertyDescription(
                "Its replication backlog. Set on the master, and on a replica with an error or throttling.")
        @Nullable
        BacklogStatus backlog) {

    /// A data node that reports no full sync and no backlog.
    public DataNodeStatus(
            String name,
            @Nullable NodeRole role,
            @Nullable String upstream,
            boolean ready,
            @Nullable LinkStatus linkStatus,
            boolean intact,
            @Nullable String revision,
            @Nullable String nodeId,
            @Nullable String runId,
            boolean busy,
            boolean stalled) {
        this(name, role, upstream, ready, linkStatus, intact, revision, nodeId, runId, busy, stalled, null, null);
    }

    /// A data node that is neither busy nor stalled.
    public DataNodeStatus(
            String name,
            @Nullable NodeRole role,
            @Nullable String upstream,
            boolean ready,
            @Nullable LinkStatus linkStatus,
            boolean intact,
            @Nullable String revision,
            @Nullable String nodeId,
            @Nullable String runId) {
        this(name, role, upstream, ready, linkStatus, intact, revision, nodeId, runId, false, false);
    }
}
