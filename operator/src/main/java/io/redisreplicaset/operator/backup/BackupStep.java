package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Optional;

/// The next action for one backup.
public sealed interface BackupStep {
    /// The backup is finished; there is nothing to do.
    record Rest() implements BackupStep {}

    /// Reconcile the backup again soon.
    record Wait() implements BackupStep {}

    /// Update the status by compare-and-swap, then emit an Event with `reason` and the status message.
    record Write(BackupStatus status, Optional<Reason> reason) implements BackupStep {}

    /// Create the Job that takes and uploads the RDB snapshot, for the attempt number in the backup's status.
    record StartSaving(RedisReplicaSet set) implements BackupStep {}

    /// Create the Job that deletes the files of all attempts.
    record StartRemoving() implements BackupStep {}

    /// Delete the backup resource: no backup file remains in the store.
    record Forget() implements BackupStep {}
}
