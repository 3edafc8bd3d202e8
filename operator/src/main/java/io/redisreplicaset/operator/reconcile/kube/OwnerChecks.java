package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.ObstacleException;

/// Checks, before a write, that a replica set owns the Kubernetes object or may adopt it.
public final class OwnerChecks {
    private OwnerChecks() {}

    /// Throws unless the set owns the object, or the object is an orphan with the set's labels. The caller's next
    /// write adopts such an orphan.
    public static void requireOwnOrOrphan(KubernetesClient client, HasMetadata set, HasMetadata object) {
        if (Ownership.isOrphan(set, object)) {
            requireLive(client, set);
        } else {
            refuseForeign(object, set.getMetadata().getUid());
        }
    }

    /// Throws if the object is not owned by the replica set with this UID. If it was left by a deleted replica set
    /// of the same name, Kubernetes garbage-collects it and a later reconcile creates it again.
    public static void refuseForeign(HasMetadata object, String setUid) {
        if (!object.hasOwnerReferenceFor(setUid)) {
            throw new ObstacleException(Obstacle.nameConflict(object));
        }
    }

    /// Checks with an uncached read that the set still exists. Call before adopting an object: the set may just
    /// have been deleted with `--cascade=orphan`, and the garbage collector would then delete the adopted object.
    ///
    /// @return the set as the API server has it
    /// @throws IllegalStateException if the set was deleted or being deleted
    public static <T extends HasMetadata> T requireLive(KubernetesClient client, T cached) {
        T live = client.resource(cached).get();
        if (live == null
                || live.isMarkedForDeletion()
                || !live.getMetadata().getUid().equals(cached.getMetadata().getUid())) {
            throw new IllegalStateException("the " + cached.getKind() + " was deleted");
        }
        return live;
    }
}
