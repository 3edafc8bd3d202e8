package io.redisreplicaset.datanode.replication.master;

import org.jspecify.annotations.Nullable;

/// Admits writes in step with one replica's progress, once its lag nears the capacity of memory and disk.
///
/// Writes are free until they have used 2/3 of the capacity that was spare at the replica's smallest lag, or until a
/// joining member stops gaining on them. From then until the replica has caught up, they are limited:
///
/// | the replica | writes get |
/// |---|---|
/// | is in its full sync | the spare capacity, spread over the time that the sync still needs at its speed so far |
/// | receives the stream | one byte for two that it receives |
/// | pauses | the spare capacity, spread over as much time as the throttling has lasted |
///
/// None of these can use up the capacity, however long the replica takes. An overdraft, as by a script, is repaid
/// first. Writers stop waiting for a full sync if a pause, a failed disk or an overdraft has left them only a trickle.
public final class CatchUpThrottle {
    private static final long CAUGHT_UP_BYTES = 64 * 1024;

    /// A streaming replica counts as pausing after this long.
    private static final long PAUSE_NANOS = 20_000_000;

    /// The spare capacity is spread over at least this time, also when the throttling has only just begun.
    private static final long MIN_HORIZON_NANOS = 4_000_000_000L;

    /// The rest of a sync counts as at most this multiple of its past, because an RDB can be far smaller than
    /// estimated.
    private static final double MAX_HORIZON_FACTOR = 8;

    /// A trickle is less than 1 MB/s, from less than half of the spare capacity at which throttling normally begins.
    private static final long TRICKLE_NANOS_PER_BYTE = 1000;

    private static final int TRICKLE_DIVISOR = 6;
    /// During a full sync, the rest of an overdraft is written off once it has stopped all writes for this long.
    private static final long MAX_STOP_NANOS = 4_000_000_000L;
    /// A member that gains less than 1/16 of its lag in this time would stay unready for too long.
    private static final long GAIN_NANOS = 30_000_000_000L;

    private static final int GAIN_DIVISOR = 16;

    /// One replica's state.
    ///
    /// @param lagBytes the part of the stream that it has not been sent
    /// @param capacityBytes the lag that memory and disk can hold
    /// @param sentBytes all that its connection has been sent
    /// @param snapshotBytes the estimated size of the RDB that it is receiving or loading; 0 afterwards
    public record Position(
            long streamOffset,
            long lagBytes,
            long capacityBytes,
            long sentBytes,
            long snapshotBytes,
            boolean isMember) {
        boolean isSyncing() {
            return snapshotBytes > 0;
        }

        long spareBytes() {
            return Math.max(0, capacityBytes - lagBytes);
        }
    }

    private final long connectedNanos;
    private long minLagBytes = Long.MAX_VALUE;
    private long lastLagBytes = Long.MAX_VALUE;
    private long gainLagBytes = Long.MAX_VALUE;
    private long gainNanos;
    private boolean hasCaughtUp;
    private long catchUpNanos;

    /// Null while writes are free.
    private @Nullable Credit credit;

    public CatchUpThrottle(long connectedNanos) {
        this.connectedNanos = connectedNanos;
    }

    /// Returns the replication offset at which further writes must wait.
    public long update(Position at, long nowNanos) {
        minLagBytes = Math.min(minLagBytes, at.lagBytes());
        long spareBeforeWrites = at.capacityBytes() - Math.min(lastLagBytes, at.lagBytes());
        lastLagBytes = at.lagBytes();
        hasCaughtUp |= !at.isSyncing() && at.lagBytes() <= CAUGHT_UP_BYTES;
        if (at.lagBytes() <= CAUGHT_UP_BYTES) {
            credit = null;
            catchUpNanos = 0;
        } else if (credit != null && credit.isOver(at, nowNanos)) {
            credit = null;
        }
        boolean failsToGain = failsToGain(at, nowNanos);
        if (credit == null) {
            long freeBytes = minLagBytes + (at.capacityBytes() - minLagBytes) / 3 * 2 - at.lagBytes();
            if (freeBytes > 0 && !failsToGain) {
                return at.streamOffset() + freeBytes;
            }
            if (at.isSyncing() && leavesTrickle(at, spareBeforeWrites, nowNanos)) {
                return Long.MAX_VALUE;
            }
            credit = new Credit(at, nowNanos);
        }
        return at.streamOffset() + credit.update(at, nowNanos);
    }

    private boolean leavesTrickle(Position at, long spareBytes, long nowNanos) {
        return spareBytes < at.capacityBytes() / TRICKLE_DIVISOR
                && spareBytes < restOfSyncNanos(at, nowNanos) / TRICKLE_NANOS_PER_BYTE;
    }

    /// Loading is assumed to take as long as the transfer.
    private long restOfSyncNanos(Position at, long nowNanos) {
        double factor = 2.0 * at.snapshotBytes() / Math.max(1, at.sentBytes()) - 1;
        return Math.max(
                MIN_HORIZON_NANOS, (long) ((nowNanos - connectedNanos) * Math.clamp(factor, 1, MAX_HORIZON_FACTOR)));
    }

    private boolean failsToGain(Position at, long nowNanos) {
        if (hasCaughtUp || at.isSyncing() || at.lagBytes() <= gainLagBytes - gainLagBytes / GAIN_DIVISOR) {
            gainLagBytes = at.lagBytes();
            gainNanos = nowNanos;
        }
        return at.isMember() && nowNanos - gainNanos >= GAIN_NANOS;
    }

    /// Starts over, after writes that did not wait for this replica.
    public void suspend() {
        credit = null;
        minLagBytes = Long.MAX_VALUE;
        gainLagBytes = Long.MAX_VALUE;
        lastLagBytes = Long.MAX_VALUE;
        hasCaughtUp = false;
    }

    /// Whether the replica has caught up with the stream, and has made progress ever since.
    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /// How long writes have been held to half the speed of the replica's stream since it last caught up.
    public long catchUpNanos() {
        return catchUpNanos;
    }

    /// The bytes that may be written, during one period of throttling.
    private final class Credit {
        private final long sinceNanos;
        private final long capacityBytes;
        private double bytes;
        private Position last;
        private long lastNanos;
        private long lastSentNanos;
        private long lastOpenNanos;

        Credit(Position at, long nowNanos) {
            sinceNanos = nowNanos;
            capacityBytes = at.capacityBytes();
            last = at;
            lastNanos = nowNanos;
            lastSentNanos = nowNanos;
            lastOpenNanos = nowNanos;
        }

        /// Whether an overdraft is written off, or the disk has come back or gone away.
        boolean isOver(Position at, long nowNanos) {
            return (at.isSyncing() && bytes <= 0 && nowNanos - lastOpenNanos >= MAX_STOP_NANOS)
                    || at.capacityBytes() / 2 > capacityBytes
                    || (at.capacityBytes() < last.capacityBytes() && at.spareBytes() == 0);
        }

        long update(Position at, long nowNanos) {
            long sent = at.sentBytes() - last.sentBytes();
            if (sent != 0) {
                lastSentNanos = nowNanos;
            }
            if (at.isSyncing() || nowNanos - lastSentNanos >= PAUSE_NANOS) {
                bytes += (double) at.spareBytes() * (nowNanos - lastNanos) / horizonNanos(at, nowNanos);
            } else {
                bytes += sent / 2.0;
            }
            // Credit that idle writers save up must not exceed the spare capacity.
            bytes = Math.min(
                    bytes - (at.streamOffset() - last.streamOffset()),
                    Math.max(CAUGHT_UP_BYTES, at.spareBytes() / 2.0));
            if (bytes > 0) {
                lastOpenNanos = nowNanos;
            }
            catchUpNanos += at.isSyncing() ? 0 : nowNanos - lastNanos;
            last = at;
            lastNanos = nowNanos;
            return (long) Math.ceil(bytes);
        }

        /// The time for which the spare capacity must last.
        private long horizonNanos(Position at, long nowNanos) {
            return at.isSyncing() ? restOfSyncNanos(at, nowNanos) : Math.max(MIN_HORIZON_NANOS, nowNanos - sinceNanos);
        }
    }
}
