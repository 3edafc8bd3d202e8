package io.redisreplicaset.datanode.server.process;

/// Detects event-loop iterations that exceed the watchdog period, and reports each once. Times are monotonic.
final class StallDetector {
    /// The minimum watchdog period, as in Redis. It must exceed the 100 ms between iterations of an idle event loop.
    private static final long MIN_PERIOD_NANOS = 200_000_000;

    private final long periodNanos;

    /// The start of the current event-loop iteration; initially, the start of monitoring.
    private long sinceNanos;

    private boolean isReported;

    StallDetector(long periodNanos, long nowNanos) {
        this.periodNanos = Math.max(periodNanos, MIN_PERIOD_NANOS);
        this.sinceNanos = nowNanos;
    }

    /// Whether the current event-loop iteration has exceeded the period and was not yet reported.
    ///
    /// @param lastIterationNanos when the previous iteration ended
    boolean isNew(long lastIterationNanos, long nowNanos) {
        if (lastIterationNanos - sinceNanos > 0) {
            sinceNanos = lastIterationNanos;
            isReported = false;
        }
        boolean isNew = !isReported && nowNanos - sinceNanos >= periodNanos;
        isReported |= isNew;
        return isNew;
    }

    /// How long the watchdog thread can sleep: the time until an event-loop iteration could next exceed
    /// `watchdog-period`.
    long quietNanos(long nowNanos) {
        return isReported ? periodNanos : Math.max(0, sinceNanos + periodNanos - nowNanos);
    }
}
