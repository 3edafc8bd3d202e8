package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.state.Dataset;

/// Decides whether a snapshot must wait although the [SnapshotScheduler] is idle. The caller passes in the time.
///
/// ```
///   waits for                               URGENT   BGSAVE   AUTOMATIC
///   old files that are being kept           yes      yes      yes
///   defragmentation or a large transfer     no       yes      yes
///   the cooldown after delayed writes       no       yes      no
///   the backoff after a lack of memory      no       no       yes
/// ```
final class SnapshotDelays {
    /// Why a snapshot is due. A save point is subject to both [#BGSAVE] and [#AUTOMATIC].
    enum Trigger {
        /// An urgent BGSAVE, the save after FLUSHALL, or a requested AOF rewrite. SAVE and the save at shutdown block
        /// instead of being postponed.
        URGENT,
        /// An ordinary BGSAVE or a save point.
        BGSAVE,
        /// A snapshot that the data node starts by itself, as for a full sync or the retry of a save.
        AUTOMATIC
    }

    private static final long BACKOFF_NANOS = 5_000_000_000L;
    private static final long MAX_DEFRAG_WAIT_NANOS = 60_000_000_000L;
    private static final long MAX_TRANSFER_WAIT_NANOS = 5_000_000_000L;

    private final Dataset dataset;
    private final MemoryLimits memoryLimits;
    private final SaveCooldown cooldown;
    private long backoffUntilNanos;
    private long waitStartNanos;

    SnapshotDelays(Dataset dataset, MemoryLimits memoryLimits, long nowNanos) {
        this.dataset = dataset;
        this.memoryLimits = memoryLimits;
        this.cooldown = new SaveCooldown(nowNanos);
        this.backoffUntilNanos = nowNanos;
        this.waitStartNanos = nowNanos;
    }

    boolean mustWait(Trigger trigger, long nowNanos) {
        if (dataset.state().isKeepingFiles()) {
            return true;
        }
        return switch (trigger) {
            case URGENT -> false;
            case BGSAVE -> cooldown.isActive() || awaitsMemory(nowNanos);
            case AUTOMATIC -> nowNanos - backoffUntilNanos < 0 || awaitsMemory(nowNanos);
        };
    }

    /// Starts the backoff, after a snapshot ran out of copy-on-write memory.
    void backOff(long nowNanos) {
        backoffUntilNanos = nowNanos + BACKOFF_NANOS;
    }

    /// @param hasDelayedWrites whether a write has waited for a snapshot since the last call
    void tick(boolean isIdle, boolean hasDelayedWrites, long nowNanos) {
        cooldown.update(!isIdle, hasDelayedWrites, nowNanos);
        if (!isIdle || maxWaitNanos() == 0) {
            waitStartNanos = nowNanos;
        }
    }

    /// Whether to let defragmentation, or the transfer of a large value or pipeline, finish first. A snapshot cannot
    /// get their memory back, so writes might have to wait from its start to its end.
    ///
    /// Both limits count from the same moment, so that the two causes cannot delay a snapshot in turns forever.
    private boolean awaitsMemory(long nowNanos) {
        long maxNanos = maxWaitNanos();
        return maxNanos > 0 && nowNanos - waitStartNanos < maxNanos;
    }

    private long maxWaitNanos() {
        if (needsDefrag()) {
            return MAX_DEFRAG_WAIT_NANOS;
        }
        return memoryLimits.use().isShortDuringTransfer()
                        || memoryLimits.uploads().isOverdrawn()
                ? MAX_TRANSFER_WAIT_NANOS
                : 0;
    }

    private boolean needsDefrag() {
        MemoryUse use = memoryLimits.use();
        return dataset.keyspace().isCompacting()
                && (dataset.keyspace().memory().ranOutOfBudget() ? use.isDefragUrgent() : use.isMostlyFragmented());
    }
}
