package io.redisreplicaset.datanode.membership;

/// Detects a master that completes no writes although heartbeats work. Its disk or those of its replicas may have
/// failed, or its replicas may depend on a relay that it cannot reach.
final class WriteStall {
    private static final int DETECTION_TIMEOUTS = 5;
    /// Replicas may acknowledge only once a second, and an fsync may take several.
    private static final long MIN_NANOS = 10_000_000_000L;

    private final NodeState node;
    private final long limitNanos;
    private long committedOffset;
    private long progressNanos;
    private boolean isStalled;

    WriteStall(NodeState node) {
        this.node = node;
        this.limitNanos = Math.max(MIN_NANOS, DETECTION_TIMEOUTS * node.config.detectionTimeoutNanos());
    }

    /// @param isDiskFailing whether a disk error makes this data node reject writes
    /// @param wasDeaf whether this data node was frozen or busy, which says nothing about its replicas
    void observe(boolean isDiskFailing, boolean wasDeaf, long nowNanos) {
        long committed = node.mastership.committedOffset();
        boolean isStuck = isDiskFailing || (committed == committedOffset && awaitsCommit(committed));
        if (!node.isMaster() || wasDeaf || !isStuck) {
            progressNanos = nowNanos;
        }
        committedOffset = committed;
        isStalled = nowNanos - progressNanos >= limitNanos;
    }

    /// In `Async`, clients wait only for the marker of a master that was promoted under a permit.
    private boolean awaitsCommit(long committed) {
        return node.config.holdsReplies()
                ? committed < node.history.offset()
                : committed == 0 && node.wasPromotedUnderPermit;
    }

    long limitNanos() {
        return limitNanos;
    }

    boolean isStalled() {
        return isStalled;
    }
}
