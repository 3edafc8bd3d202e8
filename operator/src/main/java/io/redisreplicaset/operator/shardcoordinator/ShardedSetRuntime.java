package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.Optional;

/// The platform that runs one sharded set: Kubernetes or local processes.
///
/// All methods are called on the reconcile thread. An exception from creating, updating or deleting a shard is
/// shown in the status, and the call is retried.
public interface ShardedSetRuntime {
    /// The sharded set, with a valid spec and the latest status.
    RedisShardedSet resource();

    /// The existing shards, including those being deleted. The list already reflects this runtime's own writes.
    List<RuntimeShard> shards();

    /// The valid passwords for links between shards, the preferred one first. No map is pushed while it is empty.
    List<String> linkPasswords();

    /// Whether the set comes from a file, which the operator cannot write and which holds the shards' annotations too.
    default boolean isManifestFile() {
        return false;
    }

    /// The ID under which the set and all its shards close a source. A re-created set has another.
    default Optional<String> importerId() {
        return Optional.ofNullable(resource().getMetadata().getUid());
    }

    /// Lets the platform suspend migrations or choose the initial layout.
    default ShardingIntent intent(ShardingIntent fromSpec) {
        return fromSpec;
    }

    /// The platform's own operations that are failing, for the status.
    default List<Obstacle> failures() {
        return List.of();
    }

    /// The conditions that only this platform reports.
    default List<SetCondition> conditions() {
        return List.of();
    }

    /// The next `status.archive`; empty if the set has none.
    default Optional<ArchiveStatus> archive() {
        return Optional.empty();
    }

    /// Stores the status, provided that the stored one has not changed since `read` came from [#resource].
    ///
    /// @return false if another writer changed it first
    boolean saveStatus(RedisShardedSet read, RedisShardedSetStatus status);

    /// Creates the shard's replica set from the template, or adopts it.
    void createShard(int index);

    void updateShard(int index, RedisReplicaSet desired);

    /// Sets an annotation of the shard's replica set, or removes it if `value` is empty.
    void annotateShard(int index, String key, Optional<String> value);

    /// Starts deleting the shard's replica set, provided that it still has this UID.
    void deleteShard(int index, String uid);

    /// Reads a key of a Secret in the set's namespace; empty if either is missing.
    Optional<SourceAccess.Entry> secret(AuthSpec.SecretRef reference);

    /// Removes the annotation of a request that has ended, unless the user has changed the set since `read`.
    void removeAnnotation(RedisShardedSet read, String annotation);

    /// Publishes an Event about the sharded set. Never throws.
    void emit(Action.Emit event);
}
