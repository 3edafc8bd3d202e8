package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Optional;

/// The annotation with which a user requests a rolling restart.
///
/// Each new pod copies the annotation from its replica set. When the user sets a new value, the pods with another value
/// are restarted. Removing the annotation restarts nothing, because it is not hashed into [PodRevision].
public final class RestartRequest {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/restart";

    private RestartRequest() {}

    /// Returns the restart annotation of a replica set or pod; empty if it is missing or blank.
    public static Optional<String> on(HasMetadata object) {
        return Annotations.get(object, ANNOTATION).filter(value -> !value.isBlank());
    }

    /// Whether the pod must restart, because the user requested a rolling restart after it was created.
    public static boolean isDue(RedisReplicaSet set, Pod pod) {
        return on(set).isPresent() && !on(set).equals(on(pod));
    }
}
