package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.topology.ClusterView;
import java.util.Optional;
import java.util.function.Supplier;

/// One set, for the page.
///
/// @param id unique in this process
/// @param entrance where clients of the master connect, in words
/// @param view what is known of the nodes now; empty where nobody looks at them
public record ShownSet(
        String id,
        String entrance,
        RedisReplicaSet resource,
        Supplier<Optional<ClusterView>> view,
        SetJournal journal) {}
