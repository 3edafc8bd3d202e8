package io.redisreplicaset.operator.telemetry;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;

/// Which set something is about.
///
/// @param uid tells a set from an earlier one of the same name
/// @param kind that of a set, or of a backup for the Events about one
public record SetReference(String namespace, String name, String uid, String kind) {
    public SetReference(String namespace, String name, String uid) {
        this(namespace, name, uid, "RedisReplicaSet");
    }

    public static SetReference of(RedisReplicaSetBackup backup) {
        ObjectMeta metadata = backup.getMetadata();
        return new SetReference(metadata.getNamespace(), metadata.getName(), metadata.getUid(), backup.getKind());
    }

    public static SetReference of(RedisReplicaSet set) {
        return new SetReference(
                set.getMetadata().getNamespace(),
                set.getMetadata().getName(),
                set.getMetadata().getUid());
    }

    /// As log lines begin.
    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
