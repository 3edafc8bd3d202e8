package io.redisreplicaset.datanode.engine.snapshot;

/// Spreads a snapshot's copy-on-write budget over its progress, so that it finishes at any write rate. Writes wait
/// while the snapshot holds more than the allowance. The caller passes in the time.
final class CopyOnWriteSchedule {
    /// The share of the copy-on-write budget that is available at the start of a snapshot. It is large because each
    /// early write copies a block of the hash table.
    private static final double INITIAL_SHARE = 0.6;

    /// The share of the copy-on-write budget that is available by the end of a snapshot. The rest absorbs a large
    /// write that overshoots.
    private static final double FINAL_SHARE = 0.9;

    /// The longest time that writes wait for a snapshot. They are then granted 1/1024 of the remaining
    /// copy-on-write budget.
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

    /// @param done the share of the keys that is written, from 0 to 1
    /// @param stepsNow a counter that grows whenever the snapshot writes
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
