package io.redisreplicaset.operator.reconcile.sharded;

import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard;
import java.util.function.BiFunction;

/// The dependencies shared by all sharded sets of one operator.
///
/// @param services the entry and external Services
/// @param observer returns what the replica set controller knows about a shard
record ShardedContext(
        OperatorEnvironment env,
        String operatorImage,
        ShardStore shards,
        InformerEventSource<Service, RedisShardedSet> services,
        InformerEventSource<RedisReplicaSetBackup, RedisShardedSet> backups,
        BiFunction<Integer, RedisReplicaSet, RuntimeShard> observer) {}
