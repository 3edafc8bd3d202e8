package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.SourceSpec;

/// Builds values of `spec.source` for tests.
public final class SourceSpecs {
    private SourceSpecs() {}

    /// A source without a login or TLS.
    @SuppressWarnings("NullAway") // it misses the @Nullable of a nested type in a compiled record's constructor
    public static SourceSpec plain(String host, int port) {
        return new SourceSpec(host, port, null, null, null);
    }
}
