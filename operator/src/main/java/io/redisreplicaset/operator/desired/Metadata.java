package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.util.Map;

/// Builds an object's name, namespace, owner reference and labels. The result includes `spec.inheritedMetadata`, so
/// callers must add to its labels and annotations, not replace them.
final class Metadata {
    private Metadata() {}

    /// Metadata for an object that is garbage-collected with the replica set.
    static ObjectMetaBuilder owned(RedisReplicaSet set, String name, Map<String, String> labels) {
        return unowned(set, name, labels).withOwnerReferences(owner(set));
    }

    static ObjectMetaBuilder owned(RedisReplicaSet set, String name) {
        return owned(set, name, Labels.ofSet(set.getMetadata().getName()));
    }

    /// Metadata without an owner reference, for an object that outlives the replica set.
    static ObjectMetaBuilder unowned(RedisReplicaSet set, String name, Map<String, String> labels) {
        return UserMetadata.inherited(set.getSpec())
                .withName(name)
                .withNamespace(set.getMetadata().getNamespace())
                .addToLabels(labels);
    }

    /// Metadata for an object that is garbage-collected with the sharded set.
    static ObjectMetaBuilder owned(RedisShardedSet set, String name) {
        return UserMetadata.inherited(set.getSpec().template())
                .withName(name)
                .withNamespace(set.getMetadata().getNamespace())
                .addToLabels(Labels.ofShardedSet(set.getMetadata().getName()))
                .withOwnerReferences(owner(set));
    }

    static OwnerReference owner(HasMetadata set) {
        return new OwnerReferenceBuilder()
                .withApiVersion(set.getApiVersion())
                .withKind(set.getKind())
                .withName(set.getMetadata().getName())
                .withUid(set.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }
}
