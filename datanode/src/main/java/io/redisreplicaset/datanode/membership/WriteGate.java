package io.redisreplicaset.datanode.membership;

/// The master's write lease: the deadline until which it may execute writes.
///
/// The hot path compares the clock with this one number, which anything that closes writes updates at once. When a
/// majority answers a heartbeat, the deadline becomes the time that heartbeat was *sent* plus the isolation timeout. So
/// a process that resumes after a long pause finds its lease expired.
final class WriteGate {
    static final long CLOSED = Long.MIN_VALUE;
    static final long FOREVER = Long.MAX_VALUE;

    /// Which commands of ordinary clients are currently blocked.
    enum Parking {
        NOTHING,
        WRITES,
        EVERYTHING
    }

    private static final int MIN_VOTERS_FOR_ISOLATION = 3;

    private final boolean closesWhenIsolated;
    private final long isolationTimeoutNanos;

    private Parking parking = Parking.NOTHING;
    private long parkedUntilNanos = FOREVER;
    private long isolationDeadlineNanos = CLOSED;

    WriteGate(MembershipConfig config) {
        closesWhenIsolated = config.closesWritesWhenIsolated();
        isolationTimeoutNanos = config.isolationTimeoutNanos();
    }

    void park(Parking what, long untilNanos) {
        parking = what;
        parkedUntilNanos = untilNanos;
    }

    void unpark() {
        park(Parking.NOTHING, FOREVER);
    }

    Parking parking() {
        return parking;
    }

    /// When blocked clients must be resumed or disconnected; [#FOREVER] if none are blocked.
    long parkedUntilNanos() {
        return parkedUntilNanos;
    }

    /// Renews the lease: a majority answered heartbeats sent at or after `majorityContactNanos`.
    void renewLease(int voters, long majorityContactNanos) {
        if (!closesWhenIsolated || voters < MIN_VOTERS_FOR_ISOLATION) {
            isolationDeadlineNanos = FOREVER;
        } else if (majorityContactNanos == PeerTable.NEVER) {
            isolationDeadlineNanos = CLOSED;
        } else {
            isolationDeadlineNanos = majorityContactNanos + isolationTimeoutNanos;
        }
    }

    long isolationDeadlineNanos() {
        return isolationDeadlineNanos;
    }

    /// The deadline for writes. Valid only on a master that has appended its epoch marker.
    long openUntilNanos() {
        return parking == Parking.NOTHING ? isolationDeadlineNanos : CLOSED;
    }
}
