package io.redisreplicaset.datanode.engine.expiry;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.cpu.BackgroundWork;
import io.redisreplicaset.datanode.cpu.CpuBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Reclaims memory in time slices between event-loop iterations: lazy free, active defragmentation, and returning empty
/// pages to the OS.
public final class MemoryReclaimer {
    /// The time budget for freeing memory, per event-loop iteration.
    private static final long SLICE_NANOS = 500_000;

    /// Defragmentation starts once the wasted memory exceeds `TOLERATED_BYTES` plus 1/10 of the used memory.
    private static final int TOLERATED_DIVISOR = 10;

    private static final long TOLERATED_BYTES = 16L << 20;

    /// The minimum interval between non-urgent defragmentation passes, since each scans all keys.
    private static final long PAUSE_NANOS = 5_000_000_000L;

    /// Defragmentation slices are short, because requests that arrive during one must wait.
    private static final long COMPACTION_SLICE_NANOS = 100_000;

    /// Under load, defragmentation pauses between slices, unless memory is short. Less fragmentation means a longer
    /// pause:
    ///
    /// ```
    ///     fragmentation / data:  1/10 or less       1/2        1
    ///     pause:                 4 ms               0.8 ms     0.4 ms
    /// ```
    private static final long MAX_SLICE_PAUSE_NANOS = 4_000_000;

    /// Urgent defragmentation gets half of the main thread's time, in slices up to this long.
    private static final long MAX_URGENT_SLICE_NANOS = 5_000_000;

    private final Keyspace keyspace;
    private final NodeStats stats;
    private final MemoryUse use;
    private final Clock clock;
    private final CpuBudget.Share cpuShare;
    private long workedNanos;
    private long cpuPauseEndNanos;
    private long nextPassNanos;
    private long pauseEndNanos;
    private long commandsAtLastSlice;
    private long lastSliceEndNanos;

    public MemoryReclaimer(Clock clock, NodeStats stats, Keyspace keyspace, MemoryUse memoryUse) {
        this(clock, stats, keyspace, memoryUse, worked -> CpuBudget.OF_PROCESS.shareOf(BackgroundWork.RECLAIM, worked));
    }

    /// @param cpuShare creates the share of the CPU budget, from the time that the slices have taken
    MemoryReclaimer(
            Clock clock,
            NodeStats stats,
            Keyspace keyspace,
            MemoryUse memoryUse,
            Function<LongSupplier, CpuBudget.Share> cpuShare) {
        this.cpuShare = cpuShare.apply(() -> workedNanos);
        this.cpuPauseEndNanos = clock.nanos();
        this.keyspace = keyspace;
        this.stats = stats;
        this.pauseEndNanos = clock.nanos();
        this.use = memoryUse;
        this.clock = clock;
        this.nextPassNanos = clock.nanos() + PAUSE_NANOS;
    }

    /// Starts a defragmentation pass if one is needed.
    public void tick(long nowNanos) {
        long used = keyspace.memory().usedBytes();
        boolean isFragmented = keyspace.memory().takenBytes() > used + used / TOLERATED_DIVISOR + TOLERATED_BYTES;
        boolean isUrgent = use.isDefragUrgent();
        if (((isFragmented && nowNanos - nextPassNanos >= 0) || isUrgent) && !isFreeing()) {
            nextPassNanos = nowNanos + PAUSE_NANOS;
            keyspace.beginCompaction(isUrgent);
        }
    }

    /// Whether there is memory to free or defragment. Always false while a snapshot is being written: freeing
    /// values would add to its copy-on-write memory, and it needs the free pages for its copies.
    boolean hasWork() {
        return !keyspace.memory().hasSnapshot()
                && (isFreeing() || keyspace.memory().needsPurge());
    }

    private boolean isFreeing() {
        return keyspace.hasPendingLazyFree() || keyspace.isCompacting();
    }

    /// Nanoseconds until the next slice of work is due.
    public long untilNextNanos(long nowNanos) {
        if (!hasWork()) {
            return Long.MAX_VALUE;
        }
        return Math.max(cpuPauseLeftNanos(nowNanos), hasMemoryToFree() ? 0 : pauseLeftNanos(nowNanos));
    }

    /// Urgent work does not keep to the CPU budget, because writes may be waiting for it.
    private long cpuPauseLeftNanos(long nowNanos) {
        return use.isDefragUrgent() ? 0 : Math.max(0, cpuPauseEndNanos - nowNanos);
    }

    private boolean hasMemoryToFree() {
        return keyspace.hasPendingLazyFree() || keyspace.memory().needsPurge();
    }

    private long pauseLeftNanos(long nowNanos) {
        boolean mayPause = stats.commandsProcessed != commandsAtLastSlice && !use.isDefragUrgent();
        return mayPause ? Math.max(0, pauseEndNanos - nowNanos) : 0;
    }

    public void endOfIteration() {
        if (!hasWork()) {
            return;
        }
        long startNanos = clock.nanos();
        if (cpuPauseLeftNanos(startNanos) == 0) {
            cpuPauseEndNanos = startNanos + cpuShare.pauseNanos();
        }
        if (cpuPauseLeftNanos(startNanos) == 0) {
            runSlice(startNanos);
            workedNanos += clock.nanos() - startNanos;
        }
    }

    private void runSlice(long startNanos) {
        if (hasMemoryToFree()) {
            free(startNanos + SLICE_NANOS);
        }
        long now = clock.nanos();
        if (keyspace.isCompacting() && !keyspace.hasPendingLazyFree() && pauseLeftNanos(now) == 0) {
            compact(now
                    + (use.isDefragUrgent()
                            ? Math.clamp(now - lastSliceEndNanos, SLICE_NANOS, MAX_URGENT_SLICE_NANOS)
                            : COMPACTION_SLICE_NANOS));
        }
    }

    private void free(long deadlineNanos) {
        do {
            if (keyspace.hasPendingLazyFree()) {
                keyspace.lazyFreeStep();
            } else {
                keyspace.memory().purge();
            }
        } while (hasMemoryToFree() && clock.nanos() - deadlineNanos < 0);
    }

    private void compact(long deadlineNanos) {
        do {
            keyspace.compact();
        } while (keyspace.isCompacting() && clock.nanos() - deadlineNanos < 0);
        commandsAtLastSlice = stats.commandsProcessed;
        lastSliceEndNanos = clock.nanos();
        pauseEndNanos = lastSliceEndNanos
                + pauseNanos(keyspace.memory().usedBytes(), keyspace.memory().takenBytes());
    }

    static long pauseNanos(long usedBytes, long takenBytes) {
        double toleratedRatio = (double) usedBytes / TOLERATED_DIVISOR / Math.max(1, takenBytes - usedBytes);
        return (long) (MAX_SLICE_PAUSE_NANOS * Math.min(1, toleratedRatio));
    }
}
