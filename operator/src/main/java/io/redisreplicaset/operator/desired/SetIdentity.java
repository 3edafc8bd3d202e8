package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Map;
import java.util.Optional;

/// The `setId` that the nodes of a set are started with, and that their disks remember.
///
/// It is the set's UID, unless the set continues with the volumes or pods of an earlier one: data nodes refuse the
/// disks and commands of another set, so the identity comes with the data. The operator then writes it on the set
/// before it creates a pod, and again whenever the annotation is lost.
public final class SetIdentity {
    /// On a set: the identity that it inherited. On a claim: that of the set whose data it holds.
    public static final String ANNOTATION = RedisReplicaSet.SET_ID;

    private SetIdentity() {}

    public static String of(RedisReplicaSet set) {
        return on(set).orElseGet(() -> set.getMetadata().getUid());
    }

    /// The identity that a data node's pod was started with.
    public static Optional<String> runBy(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> NodeContainer.NAME.equals(container.getName()))
                .flatMap(container -> container.getArgs().stream())
                .dropWhile(argument -> !argument.equals("--replicaset-id"))
                .skip(1)
                .findFirst();
    }

    /// What stands on an object.
    public static Optional<String> on(HasMetadata object) {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        return annotations == null
                ? Optional.empty()
                : Optional.ofNullable(annotations.get(ANNOTATION)).filter(id -> !id.isBlank());
    }
}
