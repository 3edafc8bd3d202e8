package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.LatencyAllowance;

/// Detects that a master's writes no longer reach a quorum, although its replicas may still answer heartbeats. It
/// samples the end of the replication stream, and takes the next sample once that one is committed.
public final class CommitWatch {
    /// Longer than the second that an idle replica may take to acknowledge.
    static final long STALL_NANOS = 2_000_000_000;

    private long sampledOffset;
    private long sampledAtNanos;
    private boolean isStalled;

    public void observe(long offset, long committedOffset, LatencyAllowance latency, long nowNanos) {
        if (committedOffset >= Math.min(sampledOffset, offset)) {
            sampledOffset = offset;
            sampledAtNanos = nowNanos;
        }
        isStalled = nowNanos - sampledAtNanos > latency.extendNanos(STALL_NANOS, 1);
    }

    public boolean isStalled() {
        return isStalled;
    }
}
