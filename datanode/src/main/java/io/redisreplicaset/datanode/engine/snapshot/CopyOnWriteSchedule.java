package io.redisreplicaset.datanode.engine.snapshot;

/// Keeps a snapshot from running out of copy-on-write memory, however fast clients write. The snapshot may use more of
/// its memory limit the further it has progressed. Client writes wait while it is above the current allowance. The
/// caller supplies the current time.
final class CopyOnWriteSchedule {
    /// The fraction of its copy-on-write memory limit that a snapshot may use from the start. It is large because,
    /// early on, almost every write copies a block of the hash table.
    private static final double INITIAL_SHARE = 0.6;

    /// The fraction of its copy-on-write memory limit that a snapshot may use as it nears completion. The rest is a
    /// safety margin for one large write.
    private static final double FINAL_SHARE = 0.9;

    /// The longest time that client writes are paused to limit a snapshot's copy-on-write memory. They then resume
    /// until they have used another 1/1024 of the memory that is left for it.
    static final long MAX_HOLD_NANOS = 100_000_000;

    private static final int RELIEF_DIVISOR = 1024;

    /// Writes stop waiting for a snapshot that has made no progress for this long.
    static final long STALLED_NANOS = 1_000_000_000;

    private long reliefBytes;
    private long openNanos;
    private long steps;
    private long stepNanos;

    CopyOnWriteSchedule(long nowNanos) {
        this.openNanos = nowNanos;
        this.stepNanos = nowNanos;
    }

    /// Returns how much copy-on-write memory the snapshot may use now before client writes must wait.
    ///
    /// @param done the fraction of keys saved so far, from 0 to 1
    /// @param stepsNow a counter that grows whenever the snapshot makes progress
    long allowance(long heldBytes, long budgetBytes, double done, long stepsNow, long nowNanos) {
        if (stepsNow != steps) {
            steps = stepsNow;
            stepNanos = nowNanos;
        }
        if (nowNanos - stepNanos > STALLED_NANOS) {
            return Long.MAX_VALUE;
        }
        long scheduled = (long) (budgetBytes * (INITIAL_SHARE + (FINAL_SHARE - INITIAL_SHARE) * done));
        if (heldBytes > scheduled && nowNanos - openNanos >= MAX_HOLD_NANOS) {
            reliefBytes = heldBytes + Math.max(0, budgetBytes - heldBytes) / RELIEF_DIVISOR;
        }
        long allowance = Math.max(scheduled, reliefBytes);
        if (heldBytes <= allowance) {
            openNanos = nowNanos;
        }
        return allowance;
    }
}
