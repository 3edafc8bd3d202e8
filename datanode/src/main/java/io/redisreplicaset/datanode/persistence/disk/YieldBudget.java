package io.redisreplicaset.datanode.persistence.disk;

/// Limits how much CPU time a snapshot job yields to other threads. Without a limit it would get about 2% of a busy
/// CPU.
final class YieldBudget {
    /// For each millisecond that a snapshot job works, it may yield the CPU for this many milliseconds.
    private static final int YIELD_RATIO = 3;

    /// By working, a snapshot job earns time for which it may yield the CPU. It can save up at most this much.
    private static final long MAX_CREDIT_NANOS = 20_000_000;

    private long creditNanos;
    private long sinceNanos;

    YieldBudget(long nowNanos) {
        this.sinceNanos = nowNanos;
    }

    /// Credits the time worked since the last call, and returns whether any credit for yielding the CPU is left.
    boolean mayYield(long nowNanos) {
        creditNanos = Math.min(MAX_CREDIT_NANOS, creditNanos + (nowNanos - sinceNanos) * YIELD_RATIO);
        sinceNanos = nowNanos;
        return creditNanos > 0;
    }

    /// Called after the snapshot job has yielded the CPU. Subtracts the time that it waited from its budget for
    /// yielding.
    void yielded(long nowNanos) {
        creditNanos -= nowNanos - sinceNanos;
        sinceNanos = nowNanos;
    }
}
