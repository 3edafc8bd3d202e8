package io.redisreplicaset.datanode.engine.master;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.master.FlowControl;
import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ReplicaPacing;
import java.util.List;

/// Slows client writes so that lagging replicas do not reach their output buffer limit. Only nodes of the replica set
/// count, not external replicas or backup tools.
///
/// With `Quorum` durability this always applies. With `Async` it applies only after a replica was disconnected for
/// lagging, because its full sync would otherwise fail over and over.
final class ReplicaBackPressure {
    /// New writes wait once unacknowledged ones fill 1/4 of the replica output buffer limit. The threshold is low
    /// because a single large write can add another 1/2.
    private static final int WINDOW_DIVISOR = 4;

    /// Stands for "no limit". Unlike `Long.MAX_VALUE`, it can be added to a replication offset without overflow.
    private static final long MAX_LIMIT_BYTES = 1L << 50;

    private static final long PACE_CHECK_NANOS = 5_000_000;

    private final Environment env;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final FlowControl flow = new FlowControl();
    private final ReplicaPacing pacing = new ReplicaPacing();
    private boolean isQuorum;

    ReplicaBackPressure(Environment env, WritePath writePath, MemoryUse memoryUse) {
        this.env = env;
        this.writePath = writePath;
        this.memoryUse = memoryUse;
    }

    boolean hasDroppedMembers(long nowNanos) {
        return pacing.isAnyRetrying(nowNanos);
    }

    void off() {
        isQuorum = false;
        writePath.backPressure().limit(Long.MAX_VALUE, false);
    }

    void update(List<ReplicaPeer> replicas, OutputLimitWatch.Limits limits, long commitOffset, long nowNanos) {
        isQuorum = commitOffset != CommitNotice.UNTRACKED;
        long hard = Math.min(
                MAX_LIMIT_BYTES,
                Math.min(memoryUse.bufferLimits().outputBytes(), Math.max(limits.hardBytes(), limits.backlogBytes())));
        long soft =
                limits.softBytes() == 0 ? hard : Math.min(hard, Math.max(limits.softBytes(), limits.backlogBytes()));
        long threshold = Math.min(hard / 2, soft / 4 * 3);
        long pace = FlowControl.UNPACED;
        for (int i = 0; i < replicas.size(); i++) {
            pace = Math.min(pace, paceFor(replicas.get(i), threshold, hard, nowNanos));
        }
        // Unacknowledged writes begin after the last offset that a quorum has acknowledged. A new master without any
        // acks counts from the offset at which it was promoted.
        long base = isQuorum
                ? Math.max(commitOffset, writePath.mastership().succession().previousEnd())
                : writePath.stream().offset();
        long limit = flow.update(writePath.stream().offset(), base, soft / WINDOW_DIVISOR, pace, nowNanos);
        long timeoutNanos = MILLISECONDS.toNanos(env.settings().getLong(Directives.REPLICASET_QUORUM_MILLIS))
                + writePath.replyGate().extensionNanos(nowNanos);
        writePath
                .backPressure()
                .limit(
                        limit,
                        flow.stuckNanos() > timeoutNanos
                                && !writePath.mastership().isNew(nowNanos));
    }

    private long paceFor(ReplicaPeer peer, long threshold, long hard, long nowNanos) {
        ReplicaHello member = peer.hello;
        if (member == null || (!isQuorum && !pacing.isRetrying(member.nodeId(), nowNanos))) {
            return FlowControl.UNPACED;
        }
        if (peer.heldBytes() <= threshold) {
            if (writePath.stream().offset() - peer.attachedSession().ackedOffset() <= threshold) {
                pacing.caughtUp(member.nodeId());
            }
            return FlowControl.UNPACED;
        }
        long pace = pacing.bytesPerSecond(member.nodeId(), hard - threshold, nowNanos);
        if (pace != FlowControl.UNPACED && !peer.hasSlowedWriters) {
            peer.hasSlowedWriters = true;
            env.log()
                    .notice("Writes are slowed to " + pace + " bytes a second while replica " + peer.name()
                            + " is more than " + threshold + " bytes behind");
        }
        return pace;
    }

    void droppedAtLimit(ReplicaPeer peer) {
        if (peer.hello != null) {
            pacing.dropped(peer.hello.nodeId(), env.clock().nanos());
        }
    }

    /// Whether to ignore the soft output buffer limit for this replica. True while the replica resyncs after
    /// overflowing its buffer. Client writes are slowed instead, so that this full sync can finish.
    boolean waivesSoftLimit(ReplicaPeer peer, long nowNanos) {
        return peer.hello != null && pacing.isRetrying(peer.hello.nodeId(), nowNanos);
    }

    /// Nanoseconds until the write rate limit must be checked again. Writes that wait for replica acks instead need
    /// no timer, because an ack wakes the event loop.
    long nanosUntilNextRun() {
        return flow.isPaced() && writePath.backPressure().isAtLimit() ? PACE_CHECK_NANOS : Long.MAX_VALUE;
    }
}
