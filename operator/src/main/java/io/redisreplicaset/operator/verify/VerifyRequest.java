package io.redisreplicaset.operator.verify;

import io.redisreplicaset.operator.api.AnnotationsStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.VerificationStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.text.Digests;
import java.util.Optional;

/// The annotation that requests a verification. Each new value is one request. The operator leaves it in place, and
/// records its hash with the result.
public final class VerifyRequest {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/verify";

    private VerifyRequest() {}

    /// The hash of the annotation's value; empty without one.
    public static Optional<String> on(RedisReplicaSet set) {
        return Annotations.get(set, ANNOTATION)
                .filter(value -> !value.isBlank())
                .map(value -> Digests.sha256(value).substring(0, AnnotationsStatus.HASH_CHARS));
    }

    /// Like [#on], but also empty once `status` has the result.
    public static Optional<String> pending(RedisReplicaSet set, RedisReplicaSetStatus status) {
        VerificationStatus last = status.verification();
        return on(set).filter(request -> last == null || !request.equals(last.request()));
    }
}
