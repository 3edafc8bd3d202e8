package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/// `spec.shard`: marks a replica set as one shard of a [RedisShardedSet], and puts its data nodes in cluster mode.
public record ShardSpec(
        @JsonPropertyDescription("Name of the RedisShardedSet in this namespace.")
        @Required
        @Size(min = 1, max = Bounds.SHARDED_SET_NAME_CHARS)
        @Pattern(SetName.REGEX)
        String of,

        @JsonPropertyDescription("Index of the shard.") @Required @Min(0) @Max(Bounds.MAX_SHARDS - 1)
        int index) {}
