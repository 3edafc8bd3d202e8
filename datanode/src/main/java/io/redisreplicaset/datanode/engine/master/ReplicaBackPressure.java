package io.redisreplicaset.datanode.engine.master;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.BackPressure;
import io.redisreplicaset.datanode.engine.propagation.Mastership;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.backlog.Backlog;
import io.redisreplicaset.datanode.replication.backlog.BacklogReader;
import io.redisreplicaset.datanode.replication.master.FlowControl;
import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ThrottleScope;
import java.util.List;

/// Executes [FlowControl]: passes it this data node's state, sets the limits of [BackPressure], and reports the replica
/// for which writes wait.
public final class ReplicaBackPressure {
    private static final long CHECK_NANOS = 5_000_000;

    /// Throttling is reported for this long after the last wait.
    private static final long REPORT_NANOS = 2_000_000_000L;

    private final Environment env;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final Backlog backlog;
    private final FlowControl flowControl = new FlowControl();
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
        BackPressure backPressure = writePath.backPressure();
        wasAtLimit = backPressure.isAtLimit();
        if (isThrottling) {
            throttledNanos += nowNanos - lastThrottledNanos;
            isThrottling = false;
        }
        boolean tracksCommits = commitOffset != CommitNotice.UNTRACKED;
        if (replicas.isEmpty() && !tracksCommits) {
            // This runs in every event-loop iteration, so a server without replicas skips the allocations below.
            backPressure.limit(Long.MAX_VALUE, false);
            backPressure.limitLarge(Long.MAX_VALUE);
            return;
        }
        FlowControl.Decision<ReplicaPeer> decision = flowControl.update(
                upstream(limits, tracksCommits),
                replicas,
                tracksCommits ? quorum(commitOffset, nowNanos) : null,
                nowNanos);
        if (decision.holdingAll() != null) {
            recordThrottling(decision.holdingAll(), nowNanos);
        } else if (decision.holdingLarge() != null && backPressure.hasHeldLarge()) {
            recordThrottling(decision.holdingLarge(), nowNanos);
        }
        backPressure.limit(decision.limitOffset(), decision.refusesWrites());
        backPressure.limitLarge(decision.largeLimitOffset());
    }

    private FlowControl.Upstream upstream(OutputLimitWatch.Limits limits, boolean tracksCommits) {
        Settings settings = env.settings();
        boolean isQuorumReplica = !tracksCommits && settings.needsQuorum();
        return new FlowControl.Upstream(
                writePath.stream().offset(),
                memoryUse.usedBytes(),
                limits,
                memoryUse.bufferLimits().outputBytes(),
                ThrottleScope.of(settings.get(Directives.REPL_THROTTLE), isOutputLimitLowered(), isQuorumReplica),
                SECONDS.toNanos(settings.getLong(Directives.REPL_TIMEOUT_SECONDS)),
                backlog.isStalled(),
                backlog.isSpilling());
    }

    private FlowControl.Quorum quorum(long commitOffset, long nowNanos) {
        long timeoutNanos = MILLISECONDS.toNanos(env.settings().getLong(Directives.REPLICASET_QUORUM_MILLIS))
                + writePath.replyGate().extensionNanos(nowNanos);
        Mastership mastership = writePath.mastership();
        return new FlowControl.Quorum(
                commitOffset,
                mastership.startOffset(),
                timeoutNanos,
                mastership.isNew(nowNanos),
                memoryUse.spareBytes());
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
