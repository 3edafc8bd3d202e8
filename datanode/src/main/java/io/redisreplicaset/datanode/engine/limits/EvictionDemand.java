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
            hasEvictedForAllocation = beginDefragmentation();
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
                if (hasEvicted && !isFree(freeBytes)) {
                    defragments = true;
                    hasEvicted = beginDefragmentation();
                }
                return defragments && keyspace.isCompacting() && !isFree(freeBytes);
            }
        };
    }

    /// Returns whether a pass was already running. It misses the keys that were evicted since it began, so another must
    /// follow it.
    private boolean beginDefragmentation() {
        keyspace.memory().endExpendableSnapshot();
        boolean wasRunning = keyspace.isCompacting();
        keyspace.beginCompaction(true);
        return wasRunning;
    }

    /// @param bytes the space that the write needs below `maxmemory`
    /// @param freeBytes the memory that the process must have free for it
    private boolean holds(long bytes, long freeBytes) {
        if (bytes < SnapshotThrottle.LARGE_BYTES
                || bytes + SLACK_BYTES >= use.maxBytes()
                || isExhausted
                || !use.evictsKeys()) {
            return false;
        }
        long needed = Math.max(bytes, spaceThatFrees(freeBytes, bytes));
        boolean holds = use.isOverLimitWith(needed) && !(isBelowCeilingWith(bytes) && isFree(freeBytes));
        if (holds) {
            wantedBytes = Math.max(wantedBytes, needed + SLACK_BYTES);
        }
        return holds;
    }

    /// The space below `maxmemory` at which `freeBytes` would be free after defragmentation. That can exceed the size
    /// of a write, because the JVM grows into the memory above `maxmemory`.
    ///
    /// @return 0 if they are free already, or if a shortage of this size must have another cause than the keys
    private long spaceThatFrees(long freeBytes, long writeBytes) {
        if (freeBytes == 0 || shortageFor(freeBytes) <= 0) {
            return 0;
        }
        use.process().shrink(false);
        use.measure();
        long space = use.bytesBelowLimit() + shortageFor(freeBytes);
        long maxSpace = Math.max(writeBytes, freeBytes) + marginBytes() + 2 * SLACK_BYTES;
        return space <= maxSpace && space + SLACK_BYTES < use.maxBytes() ? space : 0;
    }

    /// Sockets do not count, because closing clients frees them.
    private long shortageFor(long freeBytes) {
        long obtainable = use.freeBytes() + use.fragmentedBytes() + use.socketBytes();
        return freeBytes + marginBytes() + SLACK_BYTES - obtainable;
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
