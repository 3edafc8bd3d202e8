package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.profile.DesiredRuntimeConfig;
import io.redisreplicaset.operator.profile.RuntimeConfig;

/// Persists the runtime configuration (settings, users and passwords) that data nodes read at startup. Write methods
/// throw on failure.
public interface ProfileStore {
    DesiredRuntimeConfig desired();

    /// Returns the configuration as it was last read or written.
    RuntimeConfig stored();

    /// Persists the configuration. Fails if another writer has replaced [#stored] in the meantime.
    void store(RuntimeConfig next);

    /// Whether applications have been given the current client password. Also true if there is no password.
    default boolean isPublished() {
        return true;
    }

    default void publish() {
        throw new IllegalStateException("this store does not publish a password");
    }
}
