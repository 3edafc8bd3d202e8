package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.util.List;
import java.util.Optional;

/// The next action for one backup.
public sealed interface BackupStep {
    /// The backup is finished; there is nothing to do.
    record Rest() implements BackupStep {}

    /// Reconcile the backup again soon.
    record Wait() implements BackupStep {}

    /// Write the backup's new status, provided that the resource has not changed. Then, if there is a `reason`,
    /// emit an Event with the status message.
    record Write(BackupStatus status, Optional<Reason> reason) implements BackupStep {}

    /// Create the Job that takes an RDB snapshot and uploads it. Each try has its own Job, numbered by
    /// `status.attempts`.
    record StartSaving(RedisReplicaSet set) implements BackupStep {}

    /// Like [StartSaving], for a sharded set.
    ///
    /// @param shards the replica set of each of `status.shardNodes`, in the same order
    record StartSavingShards(RedisShardedSet set, List<RedisReplicaSet> shards) implements BackupStep {}

    /// Create the Job that deletes this backup's files, including any left by failed tries.
    record StartRemoving() implements BackupStep {}

    /// Delete the backup resource: no backup file remains in the store.
    record Forget() implements BackupStep {}
}
