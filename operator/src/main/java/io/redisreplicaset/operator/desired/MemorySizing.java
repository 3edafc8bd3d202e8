package io.redisreplicaset.operator.desired;

/// Converts between a container's memory limit and the largest `maxmemory` that fits. The data node enforces these
/// formulas. The operator uses them to advise users, and to size default storage requests.
public enum MemorySizing {
    CURRENT(100),
    /// Its limits are the higher ones, so they are enough for later data nodes too.
    RELEASE_0_3(160);

    /// The largest `maxmemory` of a data node, whatever its limit.
    public static final long MAX_DATA_MIB = 48 * 1024;

    /// The limit must also be 1.1 times `maxmemory` plus this, which matters only in small pods.
    private static final long SMALL_POD_FIXED_MIB = 132;

    /// The limit must be 1.2 times `maxmemory` plus this.
    private final long fixedMib;

    MemorySizing(long fixedMib) {
        this.fixedMib = fixedMib;
    }

    /// A formula that is enough for a running data node. Only a `maxmemory` above the cap of 0.3.0 proves that it
    /// is of a later release.
    ///
    /// @param limitMib rounded up; 0 without a memory limit
    /// @param maxMemoryMib rounded down
    public static MemorySizing of(long limitMib, long maxMemoryMib) {
        return limitMib > 0 && maxMemoryMib > RELEASE_0_3.maxMemoryMibFor(limitMib) ? CURRENT : RELEASE_0_3;
    }

    /// The smallest memory limit that holds this `maxmemory`.
    public long limitMibFor(long maxMemoryMib) {
        return Math.max(
                Math.ceilDiv(maxMemoryMib * 6, 5) + fixedMib,
                Math.ceilDiv(maxMemoryMib * 11, 10) + SMALL_POD_FIXED_MIB);
    }

    /// Returns the largest `maxmemory` that a data node allows with this container memory limit. It is also the
    /// default.
    public long maxMemoryMibFor(long limitMib) {
        return Math.max(0, Math.min((limitMib - fixedMib) * 5 / 6, (limitMib - SMALL_POD_FIXED_MIB) * 10 / 11));
    }
}
