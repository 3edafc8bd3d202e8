package io.redisreplicaset.operator.verify;

/// What one member contributed to a verification.
public sealed interface NodeDigest {
    /// @param nodeId the disk whose data was hashed
    /// @param format digests of different formats cannot be compared
    /// @param data covers everything but the expiry times
    record Computed(String nodeId, long format, long keys, String data, String expiries) implements NodeDigest {}

    /// @param isTransient whether another attempt may soon succeed
    record Missing(String why, boolean isTransient) implements NodeDigest {
        public static Missing lasting(String why) {
            return new Missing(why, false);
        }
    }
}
