package io.redisreplicaset.datanode.replication.master;

/// Limits the bytes that await a quorum's acknowledgement, on a master with `Quorum` durability.
final class CommitWindow {
    private long lastCommitOffset;
    private long progressNanos;

    /// Returns the replication offset at which further writes must wait.
    long update(long streamOffset, long commitOffset, long windowBytes, long nowNanos) {
        long limit = commitOffset + windowBytes;
        if (streamOffset < limit || commitOffset != lastCommitOffset) {
            progressNanos = nowNanos;
        }
        lastCommitOffset = commitOffset;
        return limit;
    }

    /// How long writes have been waiting for a quorum that makes no progress.
    long stuckNanos(long nowNanos) {
        return nowNanos - progressNanos;
    }
}
