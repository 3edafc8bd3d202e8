package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A sharded set's `status.source`: the import from the Redis Cluster in `spec.source`.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ClusterSourceStatus(
        @JsonPropertyDescription("State of the import. The condition SourceLinked has details.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        SourceState state,

        @JsonPropertyDescription("The largest replication lag of a shard in seconds, rounded down to coarse steps.")
        @Nullable
        Long lagSeconds,

        @JsonPropertyDescription("ID of the shards' current data, for the annotations replace-data and cutover=force:.")
        @Size(max = 40)
        @Nullable
        String dataName,

        @JsonPropertyDescription("The source's master that each shard follows, by shard index.")
        @Size(max = Bounds.MAX_SHARDS)
        List<Master> masters,

        @JsonPropertyDescription("The value of the cutover annotation, once the cut-over has begun.")
        @Size(max = MAX_CUTOVER_CHARS)
        String cutover,

        @JsonPropertyDescription("How many closed nodes of the source would accept writes again after a restart.")
        @JsonInclude(JsonInclude.Include.NON_DEFAULT)
        int unsavedNodes,

        @JsonPropertyDescription(
                "The set to which this one has yielded its writes, as namespace/name, or `another set` if it is unknown.")
        @Size(max = SourceStatus.MAX_SUCCESSOR_CHARS)
        @Nullable
        String successor) {

    static final int MAX_CUTOVER_CHARS = 64;

    /// The status before the source has been read.
    public static final ClusterSourceStatus EMPTY = new ClusterSourceStatus(null, null, null, List.of(), "", 0);

    public ClusterSourceStatus {
        masters = Absent.orEmpty(masters);
        cutover = Absent.orEmpty(cutover, MAX_CUTOVER_CHARS);
    }

    /// The status of a set that has not yielded.
    public ClusterSourceStatus(
            @Nullable SourceState state,
            @Nullable Long lagSeconds,
            @Nullable String dataName,
            List<Master> masters,
            String cutover,
            int unsavedNodes) {
        this(state, lagSeconds, dataName, masters, cutover, unsavedNodes, null);
    }

    /// One entry of `status.source.masters`.
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Master(
            @JsonPropertyDescription("Its node ID in the source.") @Required @Size(max = 40)
            String id,

            @JsonPropertyDescription("The address that it announces.") @Required @Size(max = Bounds.OBJECT_NAME_CHARS)
            String host,

            @JsonPropertyDescription("The port that it announces.") @Required
            int port,

            @JsonPropertyDescription("Its hash slots, which must not change during the import.")
            @Required
            @Size(max = ShardStatus.MAX_SLOTS_CHARS)
            String slots,

            @JsonPropertyDescription("The name in its certificate, if that is its own hostname or address.")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Size(max = Bounds.OBJECT_NAME_CHARS)
            @Nullable
            String serverName) {

        public Master(String id, String host, int port, String slots) {
            this(id, host, port, slots, null);
        }
    }
}
