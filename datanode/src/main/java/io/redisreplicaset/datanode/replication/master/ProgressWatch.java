package io.redisreplicaset.datanode.replication.master;

/// Decides whether a lagging replica makes enough progress for writers to wait for it.
public final class ProgressWatch {
    /// A replica must take [#MIN_BYTES] in this time. A trickle would otherwise all but stop the master.
    private static final long STALL_NANOS = 4_000_000_000L;

    private static final long MIN_BYTES = 1 << 20;

    private long progressBytes;
    private long progressNanos;
    private long excusedNanos;

    public ProgressWatch(long nowNanos) {
        progressNanos = nowNanos;
        excusedNanos = nowNanos;
    }

    /// Returns whether the replica is making progress.
    ///
    /// @param doneBytes a counter of the work done for the replica
    /// @param graceNanos how long its present activity may leave that counter unchanged; 0 if it should be reading
    public boolean update(long doneBytes, boolean isCaughtUp, long graceNanos, long nowNanos) {
        if (isCaughtUp || doneBytes - progressBytes >= MIN_BYTES) {
            progressBytes = doneBytes;
            progressNanos = nowNanos;
        }
        if (nowNanos - progressNanos <= graceNanos) {
            excusedNanos = nowNanos;
        }
        return nowNanos - excusedNanos < STALL_NANOS;
    }
}
