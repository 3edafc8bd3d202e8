package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardStatus;
import java.util.List;

/// One sharded set on the dashboard. Its shards are listed separately, each as a [DashboardSet].
///
/// @param idPrefix what precedes a name in the ids of this set and its shards, such as `namespace/`
/// @param entrance display text for the address at which cluster clients start
public record DashboardShardedSet(String idPrefix, String entrance, RedisShardedSet resource, SetJournal journal) {
    String id() {
        return idPrefix + resource.getMetadata().getName();
    }

    List<String> shardIds() {
        return resource.getStatus().shards().stream().map(this::idOf).toList();
    }

    String idOf(ShardStatus shard) {
        return idPrefix + shard.name();
    }
}
