package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Optional;

/// The id that ties data nodes and their disks to one replica set. A node rejects disks and commands with a different
/// id.
///
/// The id is normally the resource's UID. A replica set that reuses an earlier one's PVCs or pods takes over the
/// earlier id. The operator saves that id in an annotation before creating any pod, and restores the annotation if it
/// is lost.
public final class SetIdentity {
    /// The annotation that holds a replica set id. On a PVC, it identifies whose data the volume holds. On a
    /// replica set, it is the id taken over from an earlier one whose PVCs or pods are reused.
    public static final String ANNOTATION = RedisReplicaSet.SET_ID;

    private SetIdentity() {}

    public static String of(RedisReplicaSet set) {
        return on(set).orElseGet(() -> set.getMetadata().getUid());
    }

    /// Returns the replica set id in the pod's `--replicaset-id` argument.
    public static Optional<String> runBy(Pod pod) {
        return PodFields.nodeArguments(pod).stream()
                .dropWhile(argument -> !argument.equals("--replicaset-id"))
                .skip(1)
                .findFirst();
    }

    /// Returns the object's set-id annotation; empty if it is missing or blank.
    public static Optional<String> on(HasMetadata object) {
        return Annotations.get(object, ANNOTATION).filter(id -> !id.isBlank());
    }
}
