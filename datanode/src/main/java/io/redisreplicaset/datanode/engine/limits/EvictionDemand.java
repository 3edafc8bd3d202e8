package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.memory.Memory;

/// The space below `maxmemory` that waiting writes need. Most writes run first, and keys are evicted afterwards. A
/// write that is too large for that waits until eviction has freed its size. Redis evicts as much, because it counts
/// the request as used memory.
///
/// Each waiting write renews the demand in every event-loop iteration, so none is left behind when its client goes.
public final class EvictionDemand {
    private final MemoryUse use;
    private final Memory memory;
    private long wantedBytes;
    private boolean isExhausted;

    EvictionDemand(MemoryUse use, Memory memory) {
        this.use = use;
        this.memory = memory;
    }

    /// Whether a write of this size must wait for eviction. If so, that is demanded.
    ///
    /// @param freeBytes the free memory that the write needs
    boolean holds(long bytes, long freeBytes) {
        boolean holds = bytes >= SnapshotThrottle.LARGE_BYTES
                && bytes < use.maxBytes()
                && !isExhausted
                && exceedsMaxMemory(bytes)
                && !fitsAboveMaxMemory(bytes, freeBytes)
                && use.evictsKeys();
        if (holds) {
            wantedBytes = Math.max(wantedBytes, bytes);
        }
        return holds;
    }

    private boolean exceedsMaxMemory(long bytes) {
        return use.countedBytes() + bytes > use.maxBytes();
    }

    private boolean fitsAboveMaxMemory(long bytes, long freeBytes) {
        long marginBytes = use.budget().marginBytes();
        return memory.compactedBytes() + bytes + marginBytes / 2 <= use.budget().ceilingBytes()
                && (freeBytes == 0 || use.freeBytes() >= freeBytes + marginBytes);
    }

    /// Whether eviction has more to free for the waiting writes.
    public boolean isUnmet() {
        return wantedBytes > 0 && !isExhausted && exceedsMaxMemory(wantedBytes);
    }

    /// Records that no key can be evicted now, which releases the waiting writes.
    public void exhausted() {
        isExhausted = true;
    }

    /// Must be called before the waiting writes are checked.
    public void beginRound() {
        wantedBytes = 0;
    }

    /// Must be called after the waiting writes are checked.
    public void endRound() {
        isExhausted = false;
    }
}
