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

/// Slows the writers of a `Quorum` master before its replicas reach their output buffer limit. Only members of the set
/// count: a redis-server or a backup slows no writer.
///
/// An `Async` master slows them only for a member that it has dropped, whose full sync would otherwise loop.
final class ReplicaBackPressure {
    /// Writes that await a quorum may fill 1/4 of the replica output buffer limit, because the one write that
    /// crosses this threshold may take another 1/2.
    private static final int WINDOW_DIVISOR = 4;

    /// Represents "no limit" without overflowing when added to an offset.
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
        // Count unacknowledged bytes from the quorum's offset, or from the promotion offset on a new master that has no
        // quorum yet.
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

    /// Whether this replica is exempt from the soft output buffer limit. It is while it resyncs after an overflow:
    /// writers are throttled to let that full sync finish, and the soft limit would abort it.
    boolean waivesSoftLimit(ReplicaPeer peer, long nowNanos) {
        return peer.hello != null && pacing.isRetrying(peer.hello.nodeId(), nowNanos);
    }

    /// Nanoseconds until rate-limited writers must be rechecked. Writers that wait for a quorum need no timer,
    /// because the next ack wakes the event loop.
    long nanosUntilNextRun() {
        return flow.isPaced() && writePath.backPressure().isAtLimit() ? PACE_CHECK_NANOS : Long.MAX_VALUE;
    }
}
