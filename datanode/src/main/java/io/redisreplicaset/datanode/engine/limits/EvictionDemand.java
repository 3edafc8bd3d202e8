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

    EvictionDemand(MemoryUse use, Keyspace keyspace) {
        this.use = use;
        this.keyspace = keyspace;
    }

    /// Whether a write that adds `bytes` to the data set must wait for eviction. If so, that is demanded.
    public boolean holds(long bytes) {
        long space = spaceToEvictFor(bytes, 0);
        demand(space);
        return space > 0;
    }

    /// The largest write for which keys are evicted.
    long maxWriteBytes() {
        return use.maxBytes() - SLACK_BYTES - 1;
    }

    Wait newWait() {
        return new Wait();
    }

    /// The wait of one write that allocates its memory anew. It cannot use the fragmented memory that evicted keys
    /// leave, so a whole pass of defragmentation follows the eviction. A snapshot blocks that, so an expendable
    /// one is ended.
    final class Wait {
        /// Other writes can make eviction resume after each pass.
        private static final int MAX_PASSES = 4;

        private boolean needsPass = true;
        private int passes;

        /// The number of the awaited pass in [Keyspace#compactionsBegun].
        private long awaitedPass = -1;

        private long demandedBytes;
        private boolean ranOutOfKeys;

        /// See [EvictionDemand#spaceToEvictFor].
        boolean holds(long bytes, long freeBytes) {
            long space = spaceToEvictFor(bytes, freeBytes);
            if (space > 0) {
                demandedBytes = space;
                needsPass = true;
                keyspace.memory().endExpendableSnapshot();
            }
            ranOutOfKeys |= isExhausted;
            boolean isEnough = demandedBytes > 0 ? isSpare(freeBytes) : isFree(freeBytes);
            boolean holds = space > 0 || (!isEnough && defragments(freeBytes));
            if (holds) {
                // The demand lasts through the pass, or other writes would fill the space again.
                demand(demandedBytes);
            }
            return holds;
        }

        private boolean defragments(long freeBytes) {
            if (needsPass && passes < MAX_PASSES && (demandedBytes > 0 || shortageFor(freeBytes) <= 0)) {
                passes++;
                awaitedPass = keyspace.compactionsBegun() + 1;
            }
            needsPass = false;
            if (keyspace.compactionsBegun() < awaitedPass) {
                keyspace.memory().endExpendableSnapshot();
                keyspace.beginCompaction(true);
            }
            return keyspace.compactionsBegun() <= awaitedPass
                    && keyspace.isCompacting()
                    && !keyspace.memory().hasSnapshot();
        }

        /// Starts over, after the write has run and left fragmented memory of its own.
        void renew() {
            needsPass = true;
            passes = 0;
        }

        /// Whether eviction has run out of keys during the wait.
        boolean ranOutOfKeys() {
            return ranOutOfKeys;
        }
    }

    /// Returns the condition under which a large argument must wait before it is received.
    BooleanSupplier forUpload(int length, Storage storage) {
        long freeBytes = storage == Storage.COPIED ? 2L * length : length;
        // A stored element must leave memory for a copy: see MemoryBudget.bytesBesideElement.
        long bytes = Math.max(length, freeBytes + use.maxBytes() - use.budget().loadBytes() + marginBytes());
        Memory memory = keyspace.memory();
        Wait wait = new Wait();
        return () -> storage != Storage.NONE
                && bytes >= SnapshotThrottle.LARGE_BYTES
                && use.evictsKeys()
                && (!memory.hasSnapshot() || memory.hasExpendableSnapshot())
                && wait.holds(bytes, freeBytes);
    }

    private void demand(long spaceBytes) {
        wantedBytes = Math.max(wantedBytes, spaceBytes);
    }

    /// The space below `maxmemory` that eviction must free for a write; 0 if the write need not wait for eviction.
    ///
    /// @param bytes the write's growth of the data set
    /// @param freeBytes the memory that the process must have free for it
    private long spaceToEvictFor(long bytes, long freeBytes) {
        if (bytes < SnapshotThrottle.LARGE_BYTES || bytes > maxWriteBytes() || isExhausted || !use.evictsKeys()) {
            return 0;
        }
        long needed = Math.max(bytes, spaceThatFrees(freeBytes, bytes));
        boolean holds = use.isOverLimitWith(needed) && !(isBelowCeilingWith(bytes) && isSpare(freeBytes));
        return holds ? needed + SLACK_BYTES : 0;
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
                <= Math.min(use.budget().ceilingBytes(), use.readableBytes());
    }

    private boolean isFree(long bytes) {
        return bytes == 0 || use.freeBytes() >= bytes + marginBytes();
    }

    /// Whether `bytes` also leave the reserve. Without it, the next growth of the JVM could close the writer.
    private boolean isSpare(long bytes) {
        return bytes == 0 || use.spareBytes() >= bytes;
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
