package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Decides whether a replica set may become the owner of an existing Kubernetes object. Callers check only objects with
/// a name that the operator would generate, so a user's object is never adopted just for its labels.
public final class Ownership {
    private Ownership() {}

    /// Whether the object has this replica set's labels but no controlling owner, as after a restore or `kubectl
    /// delete --cascade=orphan`.
    ///
    /// False if it is still owned by a deleted replica set, because Kubernetes is about to garbage-collect it.
    public static boolean isOrphan(HasMetadata set, HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        String nameLabel = set instanceof RedisShardedSet ? Labels.SHARDED_SET : Labels.SET;
        return labels != null
                && Labels.OPERATOR.equals(labels.get(Labels.MANAGED_BY))
                && set.getMetadata().getName().equals(labels.get(nameLabel))
                && !object.hasOwnerReferenceFor(set)
                && !hasController(object);
    }

    /// Whether the object belongs to a deleted replica set: its owner has the same name as this one, but a
    /// different UID.
    public static boolean isOfDeletedSet(RedisReplicaSet set, HasMetadata object) {
        return controllers(object)
                .anyMatch(owner -> set.getKind().equals(owner.getKind())
                        && set.getMetadata().getName().equals(owner.getName())
                        && !set.getMetadata().getUid().equals(owner.getUid()));
    }

    /// Returns the object's owner references, with the replica set added as its controller.
    public static List<OwnerReference> afterAdoption(HasMetadata set, HasMetadata orphan) {
        return Stream.concat(orphan.getMetadata().getOwnerReferences().stream(), Stream.of(Metadata.owner(set)))
                .toList();
    }

    public static boolean hasController(HasMetadata object) {
        return controllers(object).findAny().isPresent();
    }

    public static Stream<OwnerReference> controllers(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()));
    }
}
