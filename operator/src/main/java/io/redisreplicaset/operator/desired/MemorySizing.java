package io.redisreplicaset.operator.desired;

/// Converts between a container's memory limit and the largest `maxmemory` that fits: limit = 1.2 * maxmemory + 160
/// MiB. The data node enforces this formula. The operator uses it only to advise users.
public final class MemorySizing {
    private static final long FIXED_MIB = 160;

    private MemorySizing() {}

    /// The smallest memory limit that holds this `maxmemory`.
    public static long limitMibFor(long maxMemoryMib) {
        return Math.ceilDiv(maxMemoryMib * 6, 5) + FIXED_MIB;
    }

    /// Returns the largest `maxmemory` that a data node allows with this container memory limit. It is also the
    /// default.
    static long maxMemoryMibFor(long limitMib) {
        return Math.max(0, limitMib - FIXED_MIB) * 5 / 6;
    }
}
