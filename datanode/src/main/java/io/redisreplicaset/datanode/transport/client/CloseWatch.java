package io.redisreplicaset.datanode.transport.client;

/// Tracks whether a client's close may be hidden. TCP delivers a close only after all earlier input, so it stays in the
/// client's kernel while the data node does not read. Does no I/O; the caller passes in the time.
///
/// Once reading goes on, either of two events shows that no close was waiting: the input runs dry, or more of it
/// arrives
/// than the path can hold, so the client has sent some since.
final class CloseWatch {
    /// More than the socket buffers between a client and the data node hold, also through a proxy.
    static final int MAX_IN_TRANSIT_BYTES = 32 << 20;

    /// The input has run dry if an interval brings less than [#DRY_BYTES]. Buffered input arrives faster than that.
    private static final long INTERVAL_NANOS = 100_000_000;

    private static final int DRY_BYTES = 64 * 1024;

    private boolean isReading = true;
    private long stoppedNanos;

    /// How much more input could still have a hidden close behind it.
    private long doubtfulBytes;

    private long intervalStartNanos;
    private long intervalBytes;

    void reads(boolean value, long nowNanos) {
        if (value != isReading) {
            isReading = value;
            stoppedNanos = nowNanos;
            startInterval(nowNanos);
        }
    }

    /// Whether nothing has been read since `nanos` or earlier.
    boolean isStoppedSince(long nanos) {
        return !isReading && nanos - stoppedNanos >= 0;
    }

    /// Records that the client has waited, unread, for long enough to give up.
    void mayHaveClosed() {
        doubtfulBytes = MAX_IN_TRANSIT_BYTES;
    }

    void received(int bytes) {
        doubtfulBytes = Math.max(0, doubtfulBytes - bytes);
        intervalBytes += bytes;
    }

    boolean mayHideClose(long nowNanos) {
        advance(nowNanos);
        return doubtfulBytes > 0;
    }

    /// Ends the current interval if it is over.
    void advance(long nowNanos) {
        if (isReading && nowNanos - intervalStartNanos >= INTERVAL_NANOS) {
            if (intervalBytes < DRY_BYTES) {
                doubtfulBytes = 0;
            }
            startInterval(nowNanos);
        }
    }

    private void startInterval(long nowNanos) {
        intervalStartNanos = nowNanos;
        intervalBytes = 0;
    }
}
