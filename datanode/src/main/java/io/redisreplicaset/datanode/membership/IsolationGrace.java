package io.redisreplicaset.datanode.membership;

/// How long commands wait, unexecuted, after a master's isolation lease has expired, before they are refused.
///
/// The lease also expires when a peer or this process is merely slow, and most client libraries do not retry an error
/// reply. The grace period starts when the master notices the expiry, so that a process that was paused can exchange
/// heartbeats first. It never extends the lease: nothing is executed meanwhile.
final class IsolationGrace {
    private static final long MAX_GRACE_NANOS = 2_000_000_000L;

    private final long isolationTimeoutNanos;
    private long promotedAtNanos;

    /// When the grace period ends. [WriteGate#FOREVER] while the master's lease is valid, or until its expiry is
    /// noticed.
    private long endNanos = WriteGate.FOREVER;

    IsolationGrace(long isolationTimeoutNanos) {
        this.isolationTimeoutNanos = isolationTimeoutNanos;
    }

    void promoted(long nowNanos) {
        promotedAtNanos = nowNanos;
        endNanos = WriteGate.FOREVER;
    }

    /// Starts the grace period if the lease has expired, and cancels it if the lease is valid.
    void observe(long leaseEndNanos, boolean isMarkerCommitted, long nowNanos) {
        if (nowNanos < leaseEndNanos) {
            endNanos = WriteGate.FOREVER;
        } else if (!hasStarted()) {
            endNanos = nowNanos + Math.min(isolationTimeoutNanos, MAX_GRACE_NANOS);
            // A new master waits longer for its first quorum. Heartbeats sent before its promotion do not count,
            // because they do not show that the voters have found this master.
            boolean hadQuorum = isMarkerCommitted && leaseEndNanos >= promotedAtNanos + isolationTimeoutNanos;
            if (!hadQuorum) {
                endNanos = Math.max(endNanos, promotedAtNanos + MembershipConfig.FIRST_QUORUM_NANOS);
            }
        }
    }

    /// The main thread could not exchange heartbeats for `nanos`, so a running grace period lasts that much longer.
    void extend(long nanos, long nowNanos) {
        if (hasStarted() && !isOver(nowNanos - nanos)) {
            endNanos += nanos;
        }
    }

    boolean hasStarted() {
        return endNanos != WriteGate.FOREVER;
    }

    boolean isOver(long nowNanos) {
        return nowNanos >= endNanos;
    }
}
