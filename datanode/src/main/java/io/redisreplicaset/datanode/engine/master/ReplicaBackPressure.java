package io.redisreplicaset.datanode.engine.master;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.backlog.Backlog;
import io.redisreplicaset.datanode.replication.backlog.BacklogReader;
import io.redisreplicaset.datanode.replication.master.CatchUpThrottle;
import io.redisreplicaset.datanode.replication.master.CommitWindow;
import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import java.util.List;

/// Replication's flow control: computes the one offset at which writes wait. It is the lowest of the [CommitWindow] and
/// each replica's [CatchUpThrottle]. On a replica with sub-replicas, the upstream's writes wait there.
///
/// A replica without progress holds no writes, so it is disconnected once memory and disk are full.
public final class ReplicaBackPressure {
    /// New writes wait once unacknowledged ones fill 1/4 of the replica output buffer limit. The threshold is low
    /// because a single large write can add another 1/2.
    private static final int WINDOW_DIVISOR = 4;

    /// Stands for "no limit". Unlike `Long.MAX_VALUE`, it can be added to a replication offset without overflow.
    private static final long MAX_LIMIT_BYTES = 1L << 50;

    /// Saving or loading a snapshot may take `repl-timeout`, plus its time at 10 MB/s.
    private static final long SNAPSHOT_NANOS_PER_BYTE = 100;

    /// A member that has caught up is relied on. Its lag is what an `Async` failover can lose, and what it must replay
    /// before it can complete a quorum, so it gets only this much of the disk.
    private static final long MAX_MEMBER_DISK_BYTES = 256L << 20;

    /// With `repl-throttle auto`, an outside replica that is too slow for the stream holds writers for this long.
    private static final long MAX_OUTSIDE_CATCH_UP_NANOS = SECONDS.toNanos(300);

    private static final long CHECK_NANOS = 5_000_000;

    /// Throttling is reported for this long after the last wait.
    private static final long REPORT_NANOS = 2_000_000_000L;

    private final Environment env;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final Backlog backlog;
    private final CommitWindow window = new CommitWindow();
    private boolean isQuorumReplica;
    private boolean wasAtLimit;
    private boolean isThrottling;
    private String throttledBy = "";
    private long lastThrottledNanos;
    private long throttledNanos;

    ReplicaBackPressure(Environment env, WritePath writePath, MemoryUse memoryUse, Backlog backlog) {
        this.env = env;
        this.writePath = writePath;
        this.memoryUse = memoryUse;
        this.backlog = backlog;
    }

    /// @param commitOffset [CommitNotice#UNTRACKED] unless this is a master with `Quorum` durability
    void update(List<ReplicaPeer> replicas, OutputLimitWatch.Limits limits, long commitOffset, long nowNanos) {
        wasAtLimit = writePath.backPressure().isAtLimit();
        isQuorumReplica =
                commitOffset == CommitNotice.UNTRACKED && env.settings().needsQuorum();
        long hard = Math.min(
                MAX_LIMIT_BYTES,
                Math.min(memoryUse.bufferLimits().outputBytes(), Math.max(limits.hardBytes(), limits.backlogBytes())));
        long limit = catchUpLimit(replicas, hard, nowNanos);
        if (commitOffset == CommitNotice.UNTRACKED) {
            writePath.backPressure().limit(limit, false);
            return;
        }
        long soft =
                limits.softBytes() == 0 ? hard : Math.min(hard, Math.max(limits.softBytes(), limits.backlogBytes()));
        // A new master without any acks counts from the offset at which it was promoted.
        long base = Math.max(commitOffset, writePath.mastership().startOffset());
        limit = Math.min(limit, window.update(writePath.stream().offset(), base, soft / WINDOW_DIVISOR, nowNanos));
        long timeoutNanos = MILLISECONDS.toNanos(env.settings().getLong(Directives.REPLICASET_QUORUM_MILLIS))
                + writePath.replyGate().extensionNanos(nowNanos);
        writePath
                .backPressure()
                .limit(
                        limit,
                        window.stuckNanos(nowNanos) > timeoutNanos
                                && !writePath.mastership().isNew(nowNanos));
    }

    private long catchUpLimit(List<ReplicaPeer> replicas, long hardBytes, long nowNanos) {
        if (isThrottling) {
            throttledNanos += nowNanos - lastThrottledNanos;
            isThrottling = false;
        }
        long lowest = Long.MAX_VALUE;
        long lowestJoining = Long.MAX_VALUE;
        ReplicaPeer slowest = null;
        ReplicaPeer slowestJoining = null;
        for (int i = 0; i < replicas.size(); i++) {
            ReplicaPeer peer = replicas.get(i);
            BacklogReader reader = peer.reader();
            peer.holdsWriters = reader != null && isProgressing(peer, reader, nowNanos) && mayThrottleFor(peer, reader);
            if (reader == null || !peer.holdsWriters) {
                peer.throttle.suspend();
                continue;
            }
            long lagLimit = peer.throttle.update(position(peer, reader, hardBytes, nowNanos), nowNanos);
            long limit = Math.min(lagLimit, diskSpeedLimit(reader, hardBytes));
            if (limit < lowest) {
                lowest = limit;
                slowest = peer;
            }
            if (!peer.throttle.hasCaughtUp() && lagLimit < lowestJoining) {
                lowestJoining = lagLimit;
                slowestJoining = peer;
            }
        }
        if (slowest != null && lowest <= writePath.stream().offset()) {
            recordThrottling(slowest, nowNanos);
        } else if (slowestJoining != null && writePath.backPressure().hasHeldLarge()) {
            recordThrottling(slowestJoining, nowNanos);
        }
        writePath.backPressure().limitLarge(lowestJoining);
        return lowest;
    }

    /// Once a replica has caught up, a write of any size is admitted, and may fill half of its output buffer.
    private CatchUpThrottle.Position position(ReplicaPeer peer, BacklogReader reader, long hardBytes, long nowNanos) {
        boolean hasCaughtUp = peer.throttle.hasCaughtUp();
        boolean isMember = peer.hello != null;
        long memoryBytes = hasCaughtUp ? hardBytes / 2 : hardBytes / 4 * 3;
        long diskBytes = Math.min(
                backlog.diskCapacityFor(reader), isMember && hasCaughtUp ? MAX_MEMBER_DISK_BYTES : Long.MAX_VALUE);
        boolean isSyncing =
                !peer.attachedSession().isOnline() || peer.attachedSession().isLoading(nowNanos);
        return new CatchUpThrottle.Position(
                writePath.stream().offset(),
                reader.lagBytes(),
                memoryBytes + diskBytes,
                peer.output().sentBytes(),
                isSyncing ? Math.max(1, memoryUse.usedBytes()) : 0,
                isMember);
    }

    /// Free disk space helps only as fast as the disk writes. Memory is left for the case that it stops.
    private long diskSpeedLimit(BacklogReader reader, long hardBytes) {
        long freeBytes = hardBytes / 3 - reader.memoryBytes();
        return freeBytes > 0 || backlog.isSpilling() ? writePath.stream().offset() + freeBytes : Long.MAX_VALUE;
    }

    private boolean isProgressing(ReplicaPeer peer, BacklogReader reader, long nowNanos) {
        ReplicaSession session = peer.attachedSession();
        boolean awaitsSnapshot = !session.hasSnapshot() && peer.output().pendingBytes() == 0 && !backlog.isStalled();
        long graceNanos = awaitsSnapshot || session.isLoading(nowNanos)
                ? SECONDS.toNanos(env.settings().getLong(Directives.REPL_TIMEOUT_SECONDS))
                        + memoryUse.usedBytes() * SNAPSHOT_NANOS_PER_BYTE
                : 0;
        return peer.progress.update(peer.output().sentBytes(), reader.lagBytes() == 0, graceNanos, nowNanos);
    }

    /// Applies `repl-throttle`. A user who has lowered the output buffer limit wants outside replicas disconnected
    /// there. A replica in a quorum mode would delay commits for them. Only tools such as `redis-cli` send SYNC.
    private boolean mayThrottleFor(ReplicaPeer peer, BacklogReader reader) {
        String policy = env.settings().get(Directives.REPL_THROTTLE);
        if (peer.hello != null) {
            return !policy.equals("none");
        }
        return policy.equals("all")
                || (policy.equals("auto")
                        && peer.usesPsync()
                        && !isOutputLimitLowered()
                        && !isQuorumReplica
                        && (reader.lagBytes() == 0 || peer.throttle.catchUpNanos() < MAX_OUTSIDE_CATCH_UP_NANOS));
    }

    boolean isOutputLimitLowered() {
        long hardBytes = env.settings().get(Directives.OUTPUT_LIMITS).replica().hardBytes();
        return hardBytes > 0
                && hardBytes < Directives.OUTPUT_LIMITS.defaultValue().replica().hardBytes();
    }

    private void recordThrottling(ReplicaPeer peer, long nowNanos) {
        isThrottling = true;
        lastThrottledNanos = nowNanos;
        throttledBy = peer.hello == null ? peer.name() : peer.hello.name();
        BacklogReader reader = peer.reader();
        if (reader != null && !peer.hasSlowedWriters) {
            peer.hasSlowedWriters = true;
            env.log()
                    .notice("Writes are slowed for replica " + peer.name() + ", which is " + reader.lagBytes()
                            + " bytes behind, " + reader.memoryBytes() + " of them only in memory");
        }
    }

    /// The replica for which writes have just had to wait; empty if there is none.
    public String throttledBy(long nowNanos) {
        return nowNanos - lastThrottledNanos < REPORT_NANOS ? throttledBy : "";
    }

    public long throttledMillis() {
        return NANOSECONDS.toMillis(throttledNanos);
    }

    /// Writes that wait for a quorum need no timer, because an ack wakes the event loop.
    long nanosUntilNextRun() {
        if (wasAtLimit && !writePath.backPressure().isAtLimit()) {
            return 0;
        }
        return isThrottling ? CHECK_NANOS : Long.MAX_VALUE;
    }
}
