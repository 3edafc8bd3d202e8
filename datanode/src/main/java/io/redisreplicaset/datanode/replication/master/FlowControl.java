package io.redisreplicaset.datanode.replication.master;

/// Throttles writes on a master with `Quorum` durability, so that replicas do not overflow their output buffers. There
/// are two limits:
///
/// - The *window* stops writes while too many bytes await acknowledgement by a quorum.
/// - The *pace*, a token-bucket rate limit, slows writes for lagging replicas that the quorum does not need.
public final class FlowControl {
    /// No rate limit, used while no replica lags.
    public static final long UNPACED = Long.MAX_VALUE;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MAX_BURST_SECONDS = 0.05;

    /// The longest time for which the rate limit may delay later writes after one very large write.
    private static final double MAX_DEBT_SECONDS = 0.25;

    private boolean isPaced;
    private double pacedOffset;
    private long lastNanos;
    private long lastCommitOffset;
    private long progressNanos;

    /// Recomputes how much more the master may write. It may be at most `windowBytes` ahead of the offset that a
    /// quorum has acknowledged, and may write at most `bytesPerSecond`.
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

    /// How long writes have been waiting for a quorum of replicas that makes no progress. The value is as of the
    /// last `update` call.
    public long stuckNanos() {
        return lastNanos - progressNanos;
    }
}
