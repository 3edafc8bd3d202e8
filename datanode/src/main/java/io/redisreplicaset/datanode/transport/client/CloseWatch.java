package io.redisreplicaset.datanode.transport.client;

/// Tracks whether a client's close may be hidden. Does no I/O; the caller passes in the time.
///
/// TCP delivers a close only after all earlier input, so it stays in the client's kernel while the data node does not
/// read. Once reading goes on, each of these shows that no close was waiting:
///
/// - The input runs dry.
/// - More input arrives than the path can hold, so the client has sent some since.
/// - Reading has lasted longer than full socket buffers take to drain.
final class CloseWatch {
    /// More than the socket buffers between a client and the data node hold, also through a proxy.
    static final int MAX_IN_TRANSIT_BYTES = 32 << 20;

    private static final long MAX_DRAIN_NANOS = 2_000_000_000;

    /// The input has run dry if the next [#BATCH_BYTES] take this long. Buffered input arrives faster than that.
    private static final long DRY_NANOS = 200_000_000;

    private static final int BATCH_BYTES = 256 * 1024;

    /// The most that one event-loop iteration counts as time spent reading, since a stalled main thread reads nothing.
    private static final long MAX_ITERATION_NANOS = 50_000_000;

    private boolean isReading = true;

    /// When reading stopped, or the client last got a reply. A closed socket answers a reply with a reset.
    private long silentSinceNanos;

    private boolean mayHideClose;
    private long lastIterationNanos;
    private long readBytes;
    private long readNanos;
    private long batchNanos;

    void reads(boolean value, long nowNanos) {
        if (value != isReading) {
            isReading = value;
            silentSinceNanos = nowNanos;
            lastIterationNanos = nowNanos;
        }
    }

    void answered(long nowNanos) {
        silentSinceNanos = nowNanos;
    }

    /// Assumes a hidden close if the client has been neither read nor answered for `minNanos`.
    void suspectAfter(long minNanos, long nowNanos) {
        if (!isReading && nowNanos - silentSinceNanos >= minNanos) {
            mayHideClose = true;
            readBytes = 0;
            readNanos = 0;
            batchNanos = 0;
        }
    }

    void received(int bytes) {
        if (readBytes % BATCH_BYTES + bytes >= BATCH_BYTES) {
            batchNanos = 0;
        }
        readBytes += bytes;
        mayHideClose &= readBytes < MAX_IN_TRANSIT_BYTES;
    }

    /// Must be called once per event-loop iteration while [#mayHideClose].
    void endOfIteration(long nowNanos) {
        long nanos = isReading ? Math.min(nowNanos - lastIterationNanos, MAX_ITERATION_NANOS) : 0;
        lastIterationNanos = nowNanos;
        readNanos += nanos;
        batchNanos += nanos;
        mayHideClose &= batchNanos < DRY_NANOS && readNanos < MAX_DRAIN_NANOS;
    }

    boolean mayHideClose() {
        return mayHideClose;
    }
}
