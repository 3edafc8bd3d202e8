package io.redisreplicaset.datanode.replication.master;

/// Limits how far a `Quorum` master may extend the replication stream before writes wait.
///
/// The *window* bounds uncommitted bytes, so the replicas that the quorum needs never reach their output buffer limit.
/// It can stop writes. The *pace* is a token-bucket rate limit that protects the other replicas, and only slows writes.
public final class FlowControl {
    /// No rate limit, used while no replica lags.
    public static final long UNPACED = Long.MAX_VALUE;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MAX_BURST_SECONDS = 0.05;

    /// Caps the token bucket's debt after a large write, so that the rate limit never blocks writes for longer.
    private static final double MAX_DEBT_SECONDS = 0.25;

    private boolean isPaced;
    private double pacedOffset;
    private long lastNanos;
    private long lastCommitOffset;
    private long progressNanos;

    /// Recomputes the write limit from the commit offset and the rate limit.
    ///
    /// @return the replication offset at which further writes must wait
    public long update(long streamOffset, long commitOffset, long windowBytes, long bytesPerSecond, long nowNanos) {
        long limit = commitOffset + windowBytes;
        if (streamOffset < limit || commitOffset != lastCommitOffset) {
            progressNanos = nowNanos;
        }
        if (bytesPerSecond != UNPACED) {
            double earned = bytesPerSecond * ((nowNanos - lastNanos) / NANOS_PER_SECOND);
            pacedOffset = Math.clamp(
                    isPaced ? pacedOffset + earned : Double.MAX_VALUE,
                    streamOffset - bytesPerSecond * MAX_DEBT_SECONDS,
                    streamOffset + bytesPerSecond * MAX_BURST_SECONDS);
            limit = Math.min(limit, (long) Math.ceil(pacedOffset));
        }
        isPaced = bytesPerSecond != UNPACED;
        lastCommitOffset = commitOffset;
        lastNanos = nowNanos;
        return limit;
    }

    public boolean isPaced() {
        return isPaced;
    }

    /// How long writes have been blocked by the limit on uncommitted bytes with no commit, as of the last `update`.
    public long stuckNanos() {
        return lastNanos - progressNanos;
    }
}
