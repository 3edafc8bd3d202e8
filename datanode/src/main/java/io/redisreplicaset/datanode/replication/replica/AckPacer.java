package io.redisreplicaset.datanode.replication.replica;

/// Decides when a replica acknowledges the commands that it has applied. Does no I/O; the caller passes in the time.
///
/// Each ack wakes the master, which at a light load costs it as much CPU time as the request did.
public final class AckPacer {
    /// The interval between acks that no write waits for, where CPU time is scarce. WAIT requests an ack at once.
    public static final long THRIFTY_INTERVAL_NANOS = 4_000_000;

    private boolean hasUnacked;
    private long nextAckNanos = Long.MIN_VALUE;

    public void applied() {
        hasUnacked = true;
    }

    /// @param intervalNanos the time until the next ack may be due
    public void acked(long nowNanos, long intervalNanos) {
        hasUnacked = false;
        nextAckNanos = nowNanos + intervalNanos;
    }

    public long nanosUntilDue(long nowNanos) {
        if (!hasUnacked) {
            return Long.MAX_VALUE;
        }
        return nowNanos >= nextAckNanos ? 0 : nextAckNanos - nowNanos;
    }
}
