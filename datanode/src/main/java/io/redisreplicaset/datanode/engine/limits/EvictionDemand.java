package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.BooleanSupplier;

/// The space below `maxmemory` that waiting writes need. Most writes run first, and keys are evicted afterwards. A
/// write that is too large for that waits until eviction has freed its size. Redis evicts as much, because it counts
/// the request as used memory.
///
/// Each waiting write renews the demand in every event-loop iteration, so none is left behind when its client goes.
public final class EvictionDemand {
    /// Eviction frees this much more, so that the writes before a waiting one cannot take its space again.
    private static final long SLACK_BYTES = 1 << 20;

    /// How a command stores a large argument.
    public enum Storage {
        NONE,
        AS_RECEIVED,
        COPIED
    }

    private final MemoryUse use;
    private final Keyspace keyspace;
    private long wantedBytes;
    private boolean isExhausted;
    private boolean hasEvictedForAllocation;

    EvictionDemand(MemoryUse use, Keyspace keyspace) {
        this.use = use;
        this.keyspace = keyspace;
    }

    /// Whether a write that adds `bytes` to the data set must wait for eviction. If so, that is demanded.
    public boolean holds(long bytes) {
        return holds(bytes, 0);
    }

    /// Like [#holds], for a write that allocates all of `bytes` anew. It cannot use the fragmented memory that evicted
    /// keys leave, so it then waits for one pass of defragmentation.
    boolean holdsAllocation(long bytes) {
        if (bytes < SnapshotThrottle.LARGE_BYTES || !use.evictsKeys()) {
            return false;
        }
        use.measure();
        if (holds(bytes, bytes)) {
            hasEvictedForAllocation = true;
            return true;
        }
        if (isFree(bytes)) {
            hasEvictedForAllocation = false;
            return false;
        }
        if (hasEvictedForAllocation) {
            keyspace.memory().endExpendableSnapshot();
            // A pass that began during the eviction misses the later keys, so another must follow it.
            hasEvictedForAllocation = keyspace.isCompacting();
            keyspace.beginCompaction(true);
        }
        return keyspace.isCompacting() && !keyspace.memory().hasSnapshot();
    }

    /// Returns the condition under which a large argument must wait before it is received. It also waits for
    /// defragmentation, because it cannot use the fragmented memory that evicted keys leave. A snapshot blocks
    /// that, so an expendable one is ended.
    BooleanSupplier forUpload(int length, Storage storage) {
        long freeBytes = storage == Storage.COPIED ? 2L * length : length;
        // A stored element must leave memory for a copy: see MemoryBudget.bytesBesideElement.
        long bytes = Math.max(length, freeBytes + use.maxBytes() - use.budget().loadBytes() + marginBytes());
        Memory memory = keyspace.memory();
        return new BooleanSupplier() {
            private boolean hasEvicted;
            private boolean defragments;

            @Override
            public boolean getAsBoolean() {
                if (storage == Storage.NONE || (memory.hasSnapshot() && !memory.hasExpendableSnapshot())) {
                    return false;
                }
                if (holds(bytes, freeBytes)) {
                    memory.endExpendableSnapshot();
                    hasEvicted = true;
                    return true;
                }
                if (hasEvicted && !defragments && !isFree(freeBytes)) {
                    defragments = true;
                    memory.endExpendableSnapshot();
                    keyspace.beginCompaction(true);
                }
                return defragments && keyspace.isCompacting() && !isFree(freeBytes);
            }
        };
    }

    private boolean holds(long bytes, long freeBytes) {
        boolean holds = bytes >= SnapshotThrottle.LARGE_BYTES
                && bytes + SLACK_BYTES < use.maxBytes()
                && !isExhausted
                && use.isOverLimitWith(bytes)
                && !(isBelowCeilingWith(bytes) && isFree(freeBytes))
                && use.evictsKeys();
        if (holds) {
            wantedBytes = Math.max(wantedBytes, bytes + SLACK_BYTES);
        }
        return holds;
    }

    private boolean isBelowCeilingWith(long bytes) {
        return keyspace.memory().compactedBytes() + bytes + marginBytes() / 2
                <= use.budget().ceilingBytes();
    }

    private boolean isFree(long bytes) {
        return bytes == 0 || use.freeBytes() >= bytes + marginBytes();
    }

    private long marginBytes() {
        return use.budget().marginBytes();
    }

    /// How far eviction must go below its usual limit.
    public long bytes() {
        return isExhausted ? 0 : wantedBytes;
    }

    /// Records whether eviction has found nothing to evict, which releases the waiting writes.
    public void exhausted(boolean value) {
        isExhausted = value;
    }

    /// Must be called before the waiting writes are checked.
    public void forget() {
        wantedBytes = 0;
    }
}
