package io.redisreplicaset.operator.api;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import org.jspecify.annotations.Nullable;

/// A resource that can be backed up: a replica set or a sharded set.
///
/// It must not extend fabric8's interface for resources, whose Jackson annotations would then override those of
/// `CustomResource`.
public sealed interface BackupSubject permits RedisReplicaSet, RedisShardedSet {
    ObjectMeta getMetadata();

    /// Returns `spec.backup`.
    @Nullable
    BackupPolicy backupPolicy();

    /// The spec of its data nodes, from which backup Jobs take their labels and scheduling constraints.
    RedisReplicaSetSpec nodeSpec();
}
