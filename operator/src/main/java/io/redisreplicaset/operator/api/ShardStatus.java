package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import org.jspecify.annotations.Nullable;

/// One entry of a sharded set's `status.shards`.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ShardStatus(
        @JsonPropertyDescription("Index of the shard.") @Required
        int index,

        @JsonPropertyDescription("Name of its RedisReplicaSet.") @Required @Size(max = Bounds.SET_NAME_CHARS)
        String name,

        @JsonPropertyDescription("Phase of its RedisReplicaSet.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        Phase phase,

        @JsonPropertyDescription("Name of the data node that is its master.") @Size(max = 63) @Nullable
        String master,

        @JsonPropertyDescription("The ranges of hash slots that it owns.") @Size(max = MAX_SLOTS_CHARS)
        String slots,

        @JsonPropertyDescription("Number of hash slots that it owns.")
        int slotCount) {

    /// Enough for any set of slots, however fragmented.
    static final int MAX_SLOTS_CHARS = 65_536;

    public ShardStatus {
        slots = Absent.orEmpty(slots, MAX_SLOTS_CHARS);
    }
}
