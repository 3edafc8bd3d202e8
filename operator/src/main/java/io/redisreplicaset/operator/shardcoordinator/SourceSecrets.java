package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.source.SourceAccess;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Caches the Secret keys that a sharded set's `spec.source` refers to, because every reconcile needs them.
final class SourceSecrets {
    private static final Duration MAX_AGE = Duration.ofSeconds(50);

    /// Applies unless the import is healthy, because the user may be fixing a Secret.
    private static final Duration MAX_AGE_UNHEALTHY = Duration.ofSeconds(5);

    private final ShardedSetRuntime runtime;
    private final Map<AuthSpec.SecretRef, Optional<SourceAccess.Entry>> entries = new HashMap<>();
    private Optional<String> failure = Optional.empty();
    private Instant clearedAt = Instant.MIN;

    SourceSecrets(ShardedSetRuntime runtime) {
        this.runtime = runtime;
    }

    void expire(boolean isHealthy, Instant now) {
        if (now.isAfter(clearedAt.plus(isHealthy ? MAX_AGE : MAX_AGE_UNHEALTHY))) {
            entries.clear();
            failure = Optional.empty();
            clearedAt = now;
        }
    }

    SourceAccess access(SourceSpec source) {
        if (failure.isEmpty()) {
            try {
                return SourceAccess.of(
                        source,
                        (name, key) -> entries.computeIfAbsent(new AuthSpec.SecretRef(name, key), runtime::secret));
            } catch (RuntimeException unreadable) {
                failure = Optional.of(PlainReason.of(unreadable));
            }
        }
        return new SourceAccess.Lacking(failure.orElseThrow());
    }
}
