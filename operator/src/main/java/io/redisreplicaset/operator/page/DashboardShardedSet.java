package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.RedisShardedSet;

/// One sharded set on the dashboard. Its shards are listed separately, each as a [DashboardSet].
///
/// @param idPrefix what precedes a name in the ids of this set and its shards, such as `namespace/`
/// @param entrance display text for the address at which cluster clients start
public record DashboardShardedSet(String idPrefix, String entrance, RedisShardedSet resource, SetJournal journal) {}
