package io.redisreplicaset.datanode.replication.master;

/// Decides whether a lagging replica makes enough progress for writers to wait for it.
final class ProgressWatch {
    /// A replica must take [#MIN_BYTES] in this time. A trickle would otherwise all but stop the master.
    private static final long STALL_NANOS = 4_000_000_000L;

    private static final long MIN_BYTES = 1 << 20;

    private long progressBytes;
    private long progressNanos;
    private long excusedNanos;

    /// When the count towards [#MIN_BYTES] began. It starts over during a stall, so that a trickle never adds up.
    private long periodNanos;

    ProgressWatch(long nowNanos) {
        progressNanos = nowNanos;
        excusedNanos = nowNanos;
        periodNanos = nowNanos;
    }

    /// Returns whether the replica is making progress.
    ///
    /// @param doneBytes a counter of the work done for the replica
    /// @param graceNanos how long its present activity may leave that counter unchanged; 0 if it should be reading
    boolean update(long doneBytes, boolean isCaughtUp, long graceNanos, long nowNanos) {
        if (isCaughtUp || doneBytes - progressBytes >= MIN_BYTES) {
            progressBytes = doneBytes;
            progressNanos = nowNanos;
        }
        if (nowNanos - progressNanos <= graceNanos) {
            excusedNanos = nowNanos;
            periodNanos = nowNanos;
        } else if (nowNanos - periodNanos >= STALL_NANOS) {
            progressBytes = doneBytes;
            periodNanos = nowNanos;
        }
        return nowNanos - excusedNanos < STALL_NANOS;
    }
}
