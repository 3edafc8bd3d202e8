package io.redisreplicaset.datanode.engine.limits;

import static io.redisreplicaset.datanode.engine.limits.FlowScenario.bytesIn;

import io.redisreplicaset.datanode.engine.limits.FlowScenario.Event;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.master.FlowControl;
import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import io.redisreplicaset.datanode.replication.master.ReplicaThrottle;
import java.util.function.LongSupplier;

/// One connection of a replica in [FlowSim]: the master's production state for it, and a model of the other end.
final class FlowReplica implements FlowControl.Replica {
    private static final SnapshotFraming FRAMING = new SnapshotFraming.UntilMark("0".repeat(40));

    private final FlowScenario scenario;
    private final ReplicaThrottle.Kind kind;
    private final FlowDisk disk;
    private final LongSupplier streamOffset;
    private final ReplicaSession session;
    private final ReplicaThrottle throttle;
    private final OutputLimitWatch outputLimit = new OutputLimitWatch();
    private long offset;
    private long sentBytes;
    private long loadedNanos;
    private long activeNanos;

    /// @param offset where its stream begins
    FlowReplica(
            FlowScenario scenario,
            ReplicaThrottle.Kind kind,
            ReplicaSession session,
            long offset,
            FlowDisk disk,
            LongSupplier streamOffset,
            long nowNanos) {
        this.scenario = scenario;
        this.kind = kind;
        this.session = session;
        this.offset = offset;
        this.disk = disk;
        this.streamOffset = streamOffset;
        this.throttle = new ReplicaThrottle(nowNanos);
        this.activeNanos = nowNanos;
    }

    /// Receives, loads or acknowledges for one step.
    ///
    /// @param rate 0 if the replica is frozen
    /// @param hasRdb whether the master has an RDB to send
    void step(long rate, boolean hasRdb, long nowNanos) {
        if (session.phase() == ReplicaSession.Phase.AWAITING_SNAPSHOT && hasRdb) {
            session.snapshotBegan(FRAMING, nowNanos);
        }
        boolean awaitsRdb = session.phase() == ReplicaSession.Phase.AWAITING_SNAPSHOT;
        boolean awaitsDisk = scenario.isIn(Event.DISK_HANGS, nowNanos)
                && (!session.hasSnapshot() || (isOnline() && disk.storedBytes(offset) > 0));
        boolean isLoading = session.phase() == ReplicaSession.Phase.AWAITING_ACK;
        if (!awaitsDisk && (awaitsRdb || rate >= scenario.linkRate() || (isLoading && rate > 0))) {
            activeNanos = nowNanos;
        }
        if (rate == 0) {
            return;
        }
        long bytes = awaitsDisk ? 0 : bytesIn(FlowSim.STEP_NANOS, rate);
        switch (session.phase()) {
            case AWAITING_SNAPSHOT -> {}
            case RECEIVING_SNAPSHOT -> {
                sentBytes = Math.min(scenario.rdbBytes(), sentBytes + bytes);
                session.progressed(nowNanos);
                if (sentBytes == scenario.rdbBytes()) {
                    session.snapshotSent(nowNanos);
                }
            }
            case AWAITING_ACK -> {
                loadedNanos += FlowSim.STEP_NANOS;
                session.keepaliveReceived(nowNanos);
                if (loadedNanos >= scenario.loadNanos()) {
                    session.acked(offset, nowNanos);
                }
            }
            case ONLINE -> {
                long streamed = Math.min(bytes, lagBytes());
                offset += streamed;
                sentBytes += streamed;
                session.acked(offset, nowNanos);
            }
        }
    }

    /// Whether `ReplicaRegistry` would disconnect it, for its output buffer or for `repl-timeout`.
    boolean mustDisconnect(OutputLimitWatch.Limits limits, long largestWriteBytes, long nowNanos) {
        ReplicaSession.Due due = session.due(FlowSim.REPL_TIMEOUT_NANOS, true, nowNanos);
        return due == ReplicaSession.Due.TIMED_OUT_IN_FULL_SYNC
                || due == ReplicaSession.Due.TIMED_OUT_ONLINE
                || outputLimit.isExceeded(
                        memoryBytes() - largestWriteBytes,
                        throttle.holdsWriters() ? limits.withoutSoft() : limits,
                        nowNanos);
    }

    @Override
    public ReplicaThrottle throttle() {
        return throttle;
    }

    @Override
    public ReplicaThrottle.State flowState() {
        boolean hasPendingOutput = session.phase() == ReplicaSession.Phase.RECEIVING_SNAPSHOT;
        return new ReplicaThrottle.State(
                kind, session, lagBytes(), memoryBytes(), disk.capacityBytes(offset), sentBytes, hasPendingOutput);
    }

    /// How long a fault has kept it from saving, receiving or loading at its normal speed.
    long stalledNanos(long nowNanos) {
        return nowNanos - activeNanos;
    }

    boolean isOnline() {
        return session.isOnline();
    }

    long offset() {
        return offset;
    }

    long ackedOffset() {
        return session.ackedOffset();
    }

    long lagBytes() {
        return streamOffset.getAsLong() - offset;
    }

    long memoryBytes() {
        return lagBytes() - disk.storedBytes(offset);
    }
}
