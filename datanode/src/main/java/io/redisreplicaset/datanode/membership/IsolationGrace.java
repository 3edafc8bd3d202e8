package io.redisreplicaset.datanode.membership;

/// The grace period after a master loses contact with the majority of nodes. During it, client commands wait without
/// running. After it, they are rejected.
///
/// Waiting helps because a node may just be slow, and most client libraries do not retry after an error. The period
/// starts only when the master notices the lost contact, so a process that was paused has time to exchange heartbeats.
final class IsolationGrace {
    private static final long MAX_GRACE_NANOS = 2_000_000_000L;

    private final long isolationTimeoutNanos;
    private long promotedAtNanos;

    /// When a master that cannot reach a majority starts to reject commands instead of delaying them.
    /// [WriteGate#FOREVER] until the master notices such a loss of contact.
    private long endNanos = WriteGate.FOREVER;

    IsolationGrace(long isolationTimeoutNanos) {
        this.isolationTimeoutNanos = isolationTimeoutNanos;
    }

    void promoted(long nowNanos) {
        promotedAtNanos = nowNanos;
        endNanos = WriteGate.FOREVER;
    }

    /// Starts the grace period when the master has lost contact with the majority of nodes, and cancels it when
    /// contact returns.
    void observe(long leaseEndNanos, boolean isMarkerCommitted, long nowNanos) {
        if (nowNanos < leaseEndNanos) {
            endNanos = WriteGate.FOREVER;
        } else if (!hasStarted()) {
            endNanos = nowNanos + Math.min(isolationTimeoutNanos, MAX_GRACE_NANOS);
            // Give a newly promoted master more time to reach a majority. Ignore heartbeats from before the promotion,
            // because they do not show that the other nodes have found the new master.
            boolean hadQuorum = isMarkerCommitted && leaseEndNanos >= promotedAtNanos + isolationTimeoutNanos;
            if (!hadQuorum) {
                endNanos = Math.max(endNanos, promotedAtNanos + MembershipConfig.FIRST_QUORUM_NANOS);
            }
        }
    }

    /// Extends a running grace period by `nanos`, the time for which the main thread was too busy to exchange
    /// heartbeats.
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
