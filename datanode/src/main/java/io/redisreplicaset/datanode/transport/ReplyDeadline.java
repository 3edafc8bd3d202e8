package io.redisreplicaset.datanode.transport;

/// Decides when to close a connection that gets no replies. Time during which this process was paused does
/// not count, because the replies may be waiting unread in the socket. Pure; all times are monotonic.
final class ReplyDeadline {
    private final long periodNanos;
    private long checkedAtNanos;
    private long waitedNanos;

    /// @param periodNanos the normal interval between calls to [#isExceeded]; any extra time counts as a pause of
    ///     this process
    ReplyDeadline(long periodNanos) {
        this.periodNanos = periodNanos;
    }

    /// Restarts the timeout when the connection opens or a reply arrives.
    void restart(long nowNanos) {
        checkedAtNanos = nowNanos;
        waitedNanos = 0;
    }

    boolean isExceeded(long nowNanos, long timeoutNanos) {
        waitedNanos += Math.clamp(nowNanos - checkedAtNanos, 0, periodNanos);
        checkedAtNanos = nowNanos;
        return waitedNanos > timeoutNanos;
    }
}
