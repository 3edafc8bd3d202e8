package io.redisreplicaset.operator.desired;

/// Converts between a container's memory limit and the largest `maxmemory` that fits. The data node enforces these
/// formulas. The operator uses them only to advise users.
public enum MemorySizing {
    CURRENT(100, 140),
    /// Its limits are the higher ones, so they are enough for later data nodes too.
    RELEASE_0_3(160, 160);

    private final long fixedMib;
    private final long minOverheadMib;

    /// The limit must be 1.2 times `maxmemory` plus `fixedMib`, and at least `minOverheadMib` above `maxmemory`.
    MemorySizing(long fixedMib, long minOverheadMib) {
        this.fixedMib = fixedMib;
        this.minOverheadMib = minOverheadMib;
    }

    /// The formula that is known to be enough for a data node that runs with these values.
    ///
    /// @param limitMib rounded up; 0 without a memory limit
    /// @param maxMemoryMib rounded down
    public static MemorySizing of(long limitMib, long maxMemoryMib) {
        return limitMib > 0 && maxMemoryMib > RELEASE_0_3.maxMemoryMibFor(limitMib) ? CURRENT : RELEASE_0_3;
    }

    /// The smallest memory limit that holds this `maxmemory`.
    public long limitMibFor(long maxMemoryMib) {
        return maxMemoryMib + Math.max(Math.ceilDiv(maxMemoryMib, 5) + fixedMib, minOverheadMib);
    }

    /// Returns the largest `maxmemory` that a data node allows with this container memory limit. It is also the
    /// default.
    long maxMemoryMibFor(long limitMib) {
        return Math.max(0, Math.min((limitMib - fixedMib) * 5 / 6, limitMib - minOverheadMib));
    }
}
