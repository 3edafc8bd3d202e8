package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Optional;

/// What is to be done about one backup.
public sealed interface BackupStep {
    /// It has come to its end.
    record Rest() implements BackupStep {}

    /// Look again soon.
    record Wait() implements BackupStep {}

    /// Replace the status, if nobody else has; then tell the reason, with the status's message.
    record Write(BackupStatus status, Optional<Reason> reason) implements BackupStep {}

    /// Make the Job of the attempt that the status names.
    record StartSaving(RedisReplicaSet set) implements BackupStep {}

    /// Make the Job that removes the files of all attempts.
    record StartRemoving() implements BackupStep {}

    /// Delete the object: nothing is left of it in the store.
    record Forget() implements BackupStep {}
}
