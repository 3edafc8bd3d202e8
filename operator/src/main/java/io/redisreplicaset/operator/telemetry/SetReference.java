package io.redisreplicaset.operator.telemetry;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.util.Optional;

/// Identifies the replica set that an Event, log line or metric refers to.
///
/// @param uid distinguishes the set from a deleted one with the same name
/// @param kind the resource kind: that of a replica set, a sharded set or a backup
public record SetReference(String namespace, String name, String uid, String kind) {

    public static SetReference of(RedisReplicaSetBackup backup) {
        ObjectMeta metadata = backup.getMetadata();
        return new SetReference(metadata.getNamespace(), metadata.getName(), metadata.getUid(), backup.getKind());
    }

    public static SetReference of(BackupSubject set) {
        ObjectMeta metadata = set.getMetadata();
        String kind = set instanceof RedisShardedSet ? RedisShardedSet.KIND : "RedisReplicaSet";
        return new SetReference(metadata.getNamespace(), metadata.getName(), metadata.getUid(), kind);
    }

    /// Returns the sharded set that owns this replica set, if any.
    public static Optional<SetReference> parentOf(RedisReplicaSet set) {
        String namespace = set.getMetadata().getNamespace();
        return set.getMetadata().getOwnerReferences().stream()
                .filter(owner -> RedisShardedSet.KIND.equals(owner.getKind()))
                .findFirst()
                .map(owner -> new SetReference(namespace, owner.getName(), owner.getUid(), owner.getKind()));
    }

    /// Returns `namespace/name`, the prefix of log lines.
    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
