package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Which objects a set may adopt. Callers ask only about objects with the name of one of the set's children, so a
/// user's object that merely has the same labels is never adopted.
public final class Ownership {
    private Ownership() {}

    /// Whether the object has the set's labels and no controller, as after a restore or `--cascade=orphan`.
    ///
    /// An object that a deleted set still owns is no orphan: the garbage collector is about to delete it.
    public static boolean isOrphan(RedisReplicaSet set, HasMetadata object) {
        Map<String, String> labels = object.getMetadata().getLabels();
        return labels != null
                && Labels.OPERATOR.equals(labels.get(Labels.MANAGED_BY))
                && set.getMetadata().getName().equals(labels.get(Labels.SET))
                && !object.hasOwnerReferenceFor(set)
                && controllers(object).findAny().isEmpty();
    }

    /// Whether the object's controller is another set of the same name, which therefore no longer exists.
    public static boolean isOfDeletedSet(RedisReplicaSet set, HasMetadata object) {
        return controllers(object)
                .anyMatch(owner -> set.getKind().equals(owner.getKind())
                        && set.getMetadata().getName().equals(owner.getName())
                        && !set.getMetadata().getUid().equals(owner.getUid()));
    }

    /// The owner references of an orphan once the set has adopted it.
    public static List<OwnerReference> afterAdoption(RedisReplicaSet set, HasMetadata orphan) {
        return Stream.concat(orphan.getMetadata().getOwnerReferences().stream(), Stream.of(Metadata.owner(set)))
                .toList();
    }

    private static Stream<OwnerReference> controllers(HasMetadata object) {
        return object.getMetadata().getOwnerReferences().stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()));
    }
}
