package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Optional;

/// The annotation that requests a rolling restart.
///
/// A pod carries the value that its set had when the pod was created, and is restarted if the set has another one. The
/// value is not part of [PodRevision], so removing the annotation restarts nothing.
public final class RestartRequest {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/restart";

    private RestartRequest() {}

    /// Returns the restart annotation of a replica set or pod; empty if it is missing or blank.
    public static Optional<String> on(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .filter(value -> !value.isBlank());
    }

    /// Whether the pod predates the replica set's current restart request.
    public static boolean isDue(RedisReplicaSet set, Pod pod) {
        return on(set).isPresent() && !on(set).equals(on(pod));
    }
}
