package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.replication.ReplicationStream;

/// This data node's last promotion to master of its replica set.
public final class Mastership {
    private final ReplicationStream stream;
    private final ReplyGate replyGate;
    private final Clock clock;
    private long startOffset;
    private Succession succession = Succession.NONE;
    private long newUntilNanos = Long.MIN_VALUE;

    public Mastership(ReplicationStream stream, ReplyGate replyGate, Clock clock) {
        this.stream = stream;
        this.replyGate = replyGate;
        this.clock = clock;
    }

    /// Records that this node is the master from the current replication offset on.
    public void begin(Succession from) {
        succession = from;
        startOffset = stream.offset();
        newUntilNanos = clock.nanos() + MembershipConfig.FIRST_QUORUM_NANOS;
        replyGate.awaitFirstCommitUntil(newUntilNanos);
    }

    /// The replication offset at the promotion.
    public long startOffset() {
        return startOffset;
    }

    public Succession succession() {
        return succession;
    }

    /// Whether this node was promoted so recently that its replicas may still be reconnecting.
    public boolean isNew(long nowNanos) {
        return nowNanos < newUntilNanos;
    }
}
