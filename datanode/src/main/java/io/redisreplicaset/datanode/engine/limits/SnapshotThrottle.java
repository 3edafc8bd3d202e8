package io.redisreplicaset.datanode.engine.limits;

/// Makes the spare memory last until a snapshot ends, however fast clients write. Does no I/O; the caller passes in the
/// time.
///
/// During a snapshot, every write takes new memory and frees none. Part of the spare memory is therefore *withheld*,
/// and released in step with the snapshot's progress. A write runs only if its size fits in the rest.
///
/// ```
///   spare at the start:  |---------- available at once ----------|---- withheld ----|
///   half done:           |------------------- taken by writes ------------|-withheld|
/// ```
/// The throttle watches free memory rather than copy-on-write memory. So it also covers new keys and the replication
/// stream, and does not charge a large DEL, which takes nothing.
///
/// If a large value or a client's buffers leave no spare memory, small writes get a *reserve*, evenly over the rest of
/// the snapshot.
final class SnapshotThrottle {
    /// A single write of this size could abort the snapshot, so it gets no reserve and waits through a stall.
    static final long LARGE_BYTES = 1 << 20;

    /// Small writes stop waiting for a snapshot that has made no progress for this long, as on a hung disk.
    static final long STALLED_NANOS = 1_000_000_000;

    /// The share is small because, early on, almost every write copies a block of the hash table.
    private static final double WITHHELD_SHARE = 0.25;

    /// Memory is taken in 64 KiB spans, so a write can overdraw, and later writes wait for that. A larger loss, as to
    /// a client's buffers, is spread over the rest of the snapshot instead.
    private static final long MAX_DEBT_BYTES = 128 * 1024;

    private final long reserveBytes;
    private boolean usesReserve;
    private double withheldBytes;
    private double remaining = 1;
    private long steps;
    private long stepNanos;
    private boolean isStalled;

    /// @param reserveBytes how far below 0 the spare memory may fall
    SnapshotThrottle(long spareBytes, long reserveBytes, long nowNanos) {
        this.reserveBytes = reserveBytes;
        this.stepNanos = nowNanos;
        advance(spareBytes, 0, 0, nowNanos);
    }

    /// @param done the fraction of the data that is saved, from 0 to 1
    /// @param stepsNow a counter that grows whenever the snapshot makes progress
    void advance(long spareBytes, double done, long stepsNow, long nowNanos) {
        if (stepsNow != steps) {
            steps = stepsNow;
            stepNanos = nowNanos;
        }
        isStalled = nowNanos - stepNanos > STALLED_NANOS;
        if (!usesReserve && spareBytes + MAX_DEBT_BYTES < reserveBytes * WITHHELD_SHARE * remaining) {
            usesReserve = true;
            withheldBytes += reserveBytes;
        }
        long spare = Math.max(0, usable(spareBytes));
        withheldBytes = Math.min(withheldBytes, (double) (spare + Math.min(spare, MAX_DEBT_BYTES)));
        if (1 - done < remaining) {
            withheldBytes *= (1 - done) / remaining;
            remaining = 1 - done;
        }
        withheldBytes = Math.max(withheldBytes, spare * WITHHELD_SHARE * remaining);
    }

    boolean isStalled() {
        return isStalled;
    }

    private long usable(long spareBytes) {
        return usesReserve ? spareBytes + reserveBytes : spareBytes;
    }

    /// Whether the snapshot is making progress, but has no memory left at all.
    boolean isExhausted(long spareBytes) {
        return !isStalled && usable(spareBytes) < 0;
    }

    boolean admits(long bytes, long spareBytes) {
        return bytes >= LARGE_BYTES
                ? bytes <= spareBytes - (long) withheldBytes
                : isStalled || bytes <= usable(spareBytes) - (long) withheldBytes;
    }
}
