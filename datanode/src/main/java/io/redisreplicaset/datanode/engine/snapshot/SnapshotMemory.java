package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.LongSupplier;

/// The point-in-time view that one [SnapshotJob] reads, and its copy-on-write memory. It drives the [WriteThrottle],
/// which slows writes so that this memory lasts. Main thread only.
final class SnapshotMemory {
    /// While client writes are paused to limit a snapshot's copy-on-write memory, how often to check whether they
    /// may resume.
    private static final long SCHEDULE_NANOS = 2_000_000;

    /// The snapshot thread stops yielding the CPU once it has used 1/4 of its budget, or a write has had to wait.
    private static final int HURRY_DIVISOR = 4;

    private final Keyspace keyspace;
    private final Memory memory;
    private final MemoryLimits limits;
    private final WriteThrottle throttle;
    private final LongSupplier budget;
    private final KeyspaceReader view;
    private final long keys;
    private final long dataBytes;
    private final long initialBudgetBytes;

    /// Whether writes wait for this snapshot. Only such a snapshot sets [Memory#ranOutOfBudget].
    private final boolean isProtected;

    private long heldBytes;
    private long delaysAtLastTick;

    /// Takes the snapshot. Call it between two commands.
    ///
    /// @param budget supplies the current copy-on-write limit, in bytes
    SnapshotMemory(
            Keyspace keyspace, MemoryLimits limits, LongSupplier budget, SnapshotPriority priority, long nowNanos) {
        this.keyspace = keyspace;
        this.memory = keyspace.memory();
        this.limits = limits;
        this.throttle = limits.writeThrottle();
        this.budget = budget;
        this.initialBudgetBytes = budget.getAsLong();
        this.isProtected = priority != SnapshotPriority.EXPENDABLE;
        throttle.snapshotBegan(nowNanos);
        if (isProtected) {
            this.view = new KeyspaceReader(memory.beginSnapshot(initialBudgetBytes));
        } else {
            this.view = new KeyspaceReader(memory.beginExpendableSnapshot(initialBudgetBytes));
            throttle.ignoreSnapshot();
        }
        this.keys = keyspace.size();
        this.dataBytes = memory.usedBytes();
    }

    KeyspaceReader view() {
        return view;
    }

    /// The number of keys in the view.
    long keys() {
        return keys;
    }

    /// Returns the most copy-on-write memory that the snapshot has been seen to hold.
    long measureHeldBytes() {
        heldBytes = isProtected && memory.ranOutOfBudget()
                ? initialBudgetBytes
                : Math.max(heldBytes, memory.heldBySnapshot());
        return heldBytes;
    }

    /// Adapts the budget, the pace of writes and that of the job to its progress. Called in each event-loop iteration.
    ///
    /// @param isSlowOnPurpose whether the job sleeps after each key, in which case writes do not wait for it
    void pace(SnapshotJob job, boolean isSlowOnPurpose, long nowNanos) {
        long held = measureHeldBytes();
        if (!memory.hasSnapshot()) {
            return;
        }
        long budgetBytes = budget.getAsLong();
        memory.raiseSnapshotBudget(budgetBytes);
        if (isSlowOnPurpose) {
            throttle.ignoreSnapshot();
        }
        throttle.snapshotAdvanced(done(job), job.progress(), nowNanos);
        if (held > budgetBytes / HURRY_DIVISOR || throttle.snapshotDelays() > 0) {
            job.stopYielding();
        }
    }

    /// Estimates the saved fraction of the data. The key count stalls within a huge collection, and the byte count
    /// underestimates data that compresses well.
    private double done(SnapshotJob job) {
        double ofKeys = (double) job.keysWritten() / Math.max(1, keys);
        return (ofKeys + Math.min(1, (double) job.bytesWritten() / Math.max(1, dataBytes))) / 2;
    }

    /// Nanoseconds until [#pace] must run again.
    long nanosUntilNextPace() {
        return memory.hasSnapshot() && throttle.snapshotDelays() > 0 ? SCHEDULE_NANOS : Long.MAX_VALUE;
    }

    /// Frees memory elsewhere if a write has waited for the snapshot since the last call, and returns whether one has.
    boolean reclaimForDelayedWrites() {
        if (throttle.snapshotDelays() <= delaysAtLastTick) {
            return false;
        }
        delaysAtLastTick = throttle.snapshotDelays();
        limits.pressure().reclaimForSnapshot();
        return true;
    }

    /// Ends the view and frees its memory. It may be called again until the next snapshot begins.
    ///
    /// @return the last value of [#measureHeldBytes]
    long release() {
        long held = measureHeldBytes();
        memory.endSnapshot();
        if (limits.use().isDefragUrgent()) {
            // Waiting writes and the next snapshot need the memory that this one leaves fragmented.
            keyspace.beginCompaction(true);
        }
        return held;
    }
}
