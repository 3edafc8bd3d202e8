package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Map;
import java.util.Optional;

/// The `setId` that data nodes are started with and store on their disks.
///
/// It is the replica set's UID, unless the set reuses the PVCs or pods of an earlier one. It then inherits that id,
/// because data nodes reject disks and commands with a different one. The operator writes the inherited id to an
/// annotation before creating any pod, and again if the annotation is lost.
public final class SetIdentity {
    /// On a replica set, the inherited id. On a PVC, the id of the replica set whose data it holds.
    public static final String ANNOTATION = RedisReplicaSet.SET_ID;

    private SetIdentity() {}

    public static String of(RedisReplicaSet set) {
        return on(set).orElseGet(() -> set.getMetadata().getUid());
    }

    /// Returns the replica set id in the pod's `--replicaset-id` argument.
    public static Optional<String> runBy(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> NodeContainer.NAME.equals(container.getName()))
                .flatMap(container -> container.getArgs().stream())
                .dropWhile(argument -> !argument.equals("--replicaset-id"))
                .skip(1)
                .findFirst();
    }

    /// Returns the object's set-id annotation; empty if it is missing or blank.
    public static Optional<String> on(HasMetadata object) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null
                ? Optional.empty()
                : Optional.ofNullable(annotations.get(ANNOTATION)).filter(id -> !id.isBlank());
    }
}
