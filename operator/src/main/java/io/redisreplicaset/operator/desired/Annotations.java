package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Reads annotations, whose map is null if a manifest has an empty `annotations:`.
public final class Annotations {
    /// Set on a sharded set by `kubectl rrs revoke`. Any changed annotation makes the operator reread the Secrets.
    public static final String REVOKED_AT = RedisReplicaSet.GROUP + "/revoked-at";

    private Annotations() {}

    public static Map<String, String> of(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
    }

    public static Optional<String> get(HasMetadata object, String name) {
        return Optional.ofNullable(of(object).get(name));
    }
}
