package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.util.Optional;
import java.util.function.Supplier;

/// One replica set on the dashboard.
///
/// @param id unique in this process
/// @param entrance display text for the address at which clients reach the master
/// @param view the latest observed state of the data nodes; empty if they are not being monitored
public record DashboardSet(
        String id,
        String entrance,
        RedisReplicaSet resource,
        Supplier<Optional<ClusterView>> view,
        SetJournal journal) {}
