package io.redisreplicaset.datanode.replication.master;

/// Admits writes in step with one replica's progress, once its lag nears the capacity of memory and disk.
///
/// Writes are free until they have used 2/3 of the capacity that was spare at the replica's smallest lag, or until a
/// joining member stops gaining on them. From then
/// until the replica has caught up, they must be earned:
///
/// | the replica | earns |
/// |---|---|
/// | receives a share of the RDB | the same share of the spare capacity |
/// | receives two bytes of the stream | one byte |
/// | receives nothing, as while it loads | a share of the spare capacity that shrinks with time |
///
/// None of these can use up the capacity, however long the sync takes. A large write is a debt that is paid in full.
public final class CatchUpThrottle {
    private static final long CAUGHT_UP_BYTES = 64 * 1024;

    /// A replica counts as receiving nothing after this long.
    private static final long IDLE_NANOS = 20_000_000;

    /// While a replica receives nothing, the spare capacity is spread over as much time as the throttling has lasted,
    /// and over at least this much.
    private static final long MIN_HORIZON_NANOS = 4_000_000_000L;

    /// A member that gains less than 1/16 of its lag in this time would stay unready for too long.
    private static final long GAIN_NANOS = 30_000_000_000L;

    private static final int GAIN_DIVISOR = 16;

    /// One replica's state.
    ///
    /// @param lagBytes the part of the stream that it has not been sent
    /// @param capacityBytes the lag that memory and disk can hold
    /// @param sentBytes all that its connection has been sent
    /// @param snapshotBytes the estimated size of the RDB that it is receiving; 0 once it receives the stream
    public record Position(
            long streamOffset,
            long lagBytes,
            long capacityBytes,
            long sentBytes,
            long snapshotBytes,
            boolean isMember) {}

    private long minLagBytes = Long.MAX_VALUE;
    private long gainLagBytes = Long.MAX_VALUE;
    private long gainNanos;
    private boolean hasCaughtUp;
    private long catchUpNanos;
    private boolean isActive;
    private long activeSinceNanos;
    private long initialCapacityBytes;
    private double creditBytes;
    private long lastOffset;
    private long lastSentBytes;
    private long lastSentNanos;
    private long lastNanos;

    /// Returns the replication offset at which further writes must wait.
    public long update(Position at, long nowNanos) {
        minLagBytes = Math.min(minLagBytes, at.lagBytes());
        hasCaughtUp |= at.snapshotBytes() == 0 && at.lagBytes() <= CAUGHT_UP_BYTES;
        long freeBytes = minLagBytes + (at.capacityBytes() - minLagBytes) / 3 * 2 - at.lagBytes();
        // The capacity doubles when the disk is back.
        if (!failsToGain(at, nowNanos)
                && freeBytes > 0
                && (!isActive || at.lagBytes() <= CAUGHT_UP_BYTES || at.capacityBytes() / 2 > initialCapacityBytes)) {
            isActive = false;
            catchUpNanos = 0;
            return at.streamOffset() + freeBytes;
        }
        if (isActive) {
            earn(at, nowNanos);
            catchUpNanos += at.snapshotBytes() == 0 ? nowNanos - lastNanos : 0;
        } else {
            isActive = true;
            activeSinceNanos = nowNanos;
            lastSentNanos = nowNanos;
            initialCapacityBytes = at.capacityBytes();
            creditBytes = 0;
        }
        lastOffset = at.streamOffset();
        lastSentBytes = at.sentBytes();
        lastNanos = nowNanos;
        return at.streamOffset() + (long) Math.ceil(creditBytes);
    }

    private boolean failsToGain(Position at, long nowNanos) {
        if (hasCaughtUp || at.snapshotBytes() > 0 || at.lagBytes() <= gainLagBytes - gainLagBytes / GAIN_DIVISOR) {
            gainLagBytes = at.lagBytes();
            gainNanos = nowNanos;
        }
        return at.isMember() && nowNanos - gainNanos >= GAIN_NANOS;
    }

    private void earn(Position at, long nowNanos) {
        double spareBytes = (double) Math.max(0, at.capacityBytes() - at.lagBytes());
        long sent = at.sentBytes() - lastSentBytes;
        if (sent != 0) {
            lastSentNanos = nowNanos;
            creditBytes += at.snapshotBytes() == 0 ? sent / 2.0 : spareBytes * sent / at.snapshotBytes();
        } else if (nowNanos - lastSentNanos >= IDLE_NANOS) {
            creditBytes +=
                    spareBytes * (nowNanos - lastNanos) / Math.max(MIN_HORIZON_NANOS, nowNanos - activeSinceNanos);
        }
        creditBytes =
                Math.min(creditBytes - (at.streamOffset() - lastOffset), Math.max(CAUGHT_UP_BYTES, spareBytes / 2));
    }

    /// Forgets the debt of writes that did not wait for this replica.
    public void suspend() {
        isActive = false;
        minLagBytes = Long.MAX_VALUE;
        gainLagBytes = Long.MAX_VALUE;
        hasCaughtUp = false;
    }

    /// Whether the replica has caught up with the stream, and has made progress ever since.
    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /// How long writes have been held to half the speed of the replica's stream.
    public long catchUpNanos() {
        return catchUpNanos;
    }
}
