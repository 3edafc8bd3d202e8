package io.redisreplicaset.datanode.server;

/// Decides when a turn of the owner has taken too long. Each such turn is told of once. Times are monotonic.
final class Stalls {
    /// An idle owner ends a turn every 100 ms; Redis has the same least period.
    private static final long LEAST_PERIOD_NANOS = 200_000_000;

    private final long periodNanos;

    /// When the present turn began; for the first, when the watch did.
    private long sinceNanos;

    private boolean isTold;

    Stalls(long periodNanos, long nowNanos) {
        this.periodNanos = Math.max(periodNanos, LEAST_PERIOD_NANOS);
        this.sinceNanos = nowNanos;
    }

    /// Whether to tell of the present turn now.
    ///
    /// @param lastTurnNanos when the turn before it ended
    boolean isNew(long lastTurnNanos, long nowNanos) {
        if (lastTurnNanos - sinceNanos > 0) {
            sinceNanos = lastTurnNanos;
            isTold = false;
        }
        boolean isNew = !isTold && nowNanos - sinceNanos >= periodNanos;
        isTold |= isNew;
        return isNew;
    }

    /// How long nothing can be new.
    long quietNanos(long nowNanos) {
        return isTold ? periodNanos : Math.max(0, sinceNanos + periodNanos - nowNanos);
    }
}
