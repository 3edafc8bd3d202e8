package io.redisreplicaset.datanode.engine.limits;

import static io.redisreplicaset.datanode.engine.limits.FlowScenario.MIB;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.MILLISECOND;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.SECOND;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.bytesIn;

import io.netty.buffer.UnpooledByteBufAllocator;
import io.redisreplicaset.datanode.engine.limits.FlowScenario.Event;
import io.redisreplicaset.datanode.engine.limits.FlowScenario.Start;
import io.redisreplicaset.datanode.engine.propagation.BackPressure;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.replication.master.FlowControl;
import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import io.redisreplicaset.datanode.replication.master.ReplicaThrottle.Kind;
import io.redisreplicaset.datanode.replication.master.ThrottleScope;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A master under write load, in virtual time. The production [FlowControl], [BackPressure] and [SnapshotThrottle]
/// decide which writes run. Clients, replicas, the disk backlog and memory are models that only count bytes.
final class FlowSim {
    static final long STEP_NANOS = 10 * MILLISECOND;
    static final long REPL_TIMEOUT_NANOS = 60 * SECOND;
    static final long QUORUM_TIMEOUT_NANOS = 5 * SECOND;
    static final long FAST_RATE = 2000 * MIB;
    static final long TRICKLE_RATE = 50_000;
    static final long SMALL_WRITE_BYTES = 300;

    private static final long BURST_NANOS = 250 * MILLISECOND;

    private final FlowScenario scenario;
    private final FlowChecks checks;
    private final ReplicationStream stream = new ReplicationStream(UnpooledByteBufAllocator.DEFAULT, MIB);
    private final BackPressure backPressure = new BackPressure(stream);
    private final FlowControl flowControl = new FlowControl();
    private final FlowDisk disk;
    private final List<FlowReplica> attached = new ArrayList<>();
    private @Nullable FlowReplica fastMember;
    private @Nullable FlowReplica replica;
    private @Nullable FlowSnapshot snapshot;
    private long limitOffset;
    private long commitOffset;
    private long largestWriteBytes;
    private long nextLargeNanos;
    private long now;

    FlowSim(FlowScenario scenario) {
        this.scenario = scenario;
        this.checks = new FlowChecks(scenario);
        append(scenario.start() == Start.FAR_BEHIND ? scenario.diskBytes(0) / 5 * 4 : 0);
        disk = new FlowDisk(scenario, stream.offset());
        nextLargeNanos = scenario.eventNanos();
        if (scenario.start() != Start.FULL_SYNC) {
            replica = attach(scenario.kind(), ReplicaSession.resumed(now), 0);
        }
    }

    /// Runs until the event is over and the replica has caught up.
    ///
    /// @throws AssertionError a check has failed
    void run() {
        while (!checks.isFinished() || hasLargeWrite()) {
            connect();
            replicate();
            disconnect();
            limitWrites();
            checks.beforeWrites(replica, now);
            write();
            now += STEP_NANOS;
        }
    }

    private FlowReplica attach(Kind kind, ReplicaSession session, long offset) {
        FlowReplica added = new FlowReplica(scenario, kind, session, offset, disk, stream::offset, now);
        attached.add(added);
        return added;
    }

    private void connect() {
        if (fastMember == null && fastRate() > 0) {
            fastMember = attach(Kind.MEMBER, ReplicaSession.resumed(now), stream.offset());
        }
        if (replica == null && replicaRate() >= scenario.linkRate()) {
            replica = attach(scenario.kind(), ReplicaSession.awaitingSnapshot(true, now), stream.offset());
            snapshot = new FlowSnapshot(scenario, stream.offset(), now);
        }
    }

    private long fastRate() {
        return scenario.isIn(Event.QUORUM_LOST, now) ? 0 : FAST_RATE;
    }

    private long replicaRate() {
        if (fastRate() == 0 || scenario.isIn(Event.PAUSE, now) || scenario.isIn(Event.FREEZE, now)) {
            return 0;
        }
        if (scenario.event() == Event.BURSTS && replica != null && replica.isOnline()) {
            return now / BURST_NANOS % 2 == 0 ? 2 * scenario.linkRate() : 0;
        }
        return scenario.isIn(Event.TRICKLE, now) ? TRICKLE_RATE : scenario.linkRate();
    }

    private void replicate() {
        if (fastMember != null) {
            fastMember.step(fastRate(), false, now);
            commitOffset = Math.max(commitOffset, fastMember.ackedOffset());
        }
        if (replica != null) {
            replica.step(replicaRate(), scenario.isDiskless() || snapshot == null, now);
        }
        if (snapshot == null && scenario.isIn(Event.SAVE, now)) {
            snapshot = new FlowSnapshot(scenario, stream.offset(), now);
        }
        if (snapshot != null) {
            snapshot.save(scenario.isIn(Event.DISK_HANGS, now) ? 0 : bytesIn(STEP_NANOS, scenario.linkRate()));
            snapshot = snapshot.isDone() ? null : snapshot;
        }
    }

    private void disconnect() {
        long neededOffset = stream.offset();
        for (FlowReplica each : attached) {
            neededOffset = Math.min(neededOffset, each.offset());
        }
        boolean isLost = disk.step(stream.offset(), neededOffset, now);
        OutputLimitWatch.Limits limits = scenario.limits(now);
        if (snapshot != null && snapshot.isStalled() && snapshot.spareBytes(stream.offset()) < 0) {
            // The snapshot is aborted, and with it a full sync.
            snapshot = null;
            if (replica != null && !replica.isOnline()) {
                detachReplica();
            }
        }
        if (replica != null && (isLost || replica.mustDisconnect(limits, largestWriteBytes, now))) {
            checks.disconnected();
            snapshot = replica.isOnline() ? snapshot : null;
            detachReplica();
        }
        if (fastMember != null && fastMember.mustDisconnect(limits, largestWriteBytes, now)) {
            checks.fastMemberDisconnected();
            attached.remove(fastMember);
            fastMember = null;
        }
    }

    private void detachReplica() {
        attached.remove(replica);
        replica = null;
    }

    private void limitWrites() {
        FlowControl.Decision<FlowReplica> decision = flowControl.update(
                new FlowControl.Upstream(
                        stream.offset(),
                        scenario.dataBytes(),
                        scenario.limits(now),
                        scenario.hardBytes(),
                        ThrottleScope.AUTO,
                        REPL_TIMEOUT_NANOS,
                        disk.isStalled(),
                        disk.isSpilling()),
                attached,
                scenario.isQuorum() ? quorum() : null,
                now);
        backPressure.limit(decision.limitOffset(), decision.refusesWrites());
        backPressure.limitLarge(decision.largeLimitOffset());
        limitOffset = decision.limitOffset();
        if (snapshot != null) {
            snapshot.advance(stream.offset(), replica == null ? 0 : replica.memoryBytes(), now);
        }
    }

    private FlowControl.Quorum quorum() {
        long spareBytes = scenario.uncommittedBytes() - (stream.offset() - commitOffset);
        return new FlowControl.Quorum(commitOffset, 0, QUORUM_TIMEOUT_NANOS, false, spareBytes);
    }

    private void write() {
        boolean isRefused = backPressure.isAtLimit() && !backPressure.holdsWrites();
        if (hasLargeWrite() && now >= nextLargeNanos && admitsLargeWrite()) {
            append(scenario.largeBytes());
            largestWriteBytes = scenario.largeBytes();
            nextLargeNanos = scenario.isIn(Event.LARGE_WRITES, now) ? now + SECOND : Long.MAX_VALUE;
            checks.wroteLarge();
            limitWrites();
        }
        long offeredBytes = bytesIn(STEP_NANOS, scenario.writeRate(now));
        long smallBytes = 0;
        // Reaching the limit ends an event-loop iteration, and the next one begins with new limits.
        while (!backPressure.isAtLimit()) {
            long bytes = admittedBytes(offeredBytes - smallBytes);
            append(bytes);
            smallBytes += bytes;
            if (!backPressure.isAtLimit()) {
                break;
            }
            limitWrites();
        }
        checks.afterWrites(
                new FlowChecks.Step(smallBytes, isRefused, disk.isSpilling(), stream.offset(), commitOffset, snapshot));
    }

    /// How much of `offeredBytes` runs, as small writes. The last one may end beyond the limit.
    private long admittedBytes(long offeredBytes) {
        long bytes = Math.min(offeredBytes, Math.max(SMALL_WRITE_BYTES, limitOffset - stream.offset()));
        while (snapshot != null && bytes > 0 && !snapshot.admits(bytes, stream.offset())) {
            bytes = bytes > SMALL_WRITE_BYTES ? bytes / 2 : 0;
        }
        return bytes;
    }

    private boolean hasLargeWrite() {
        return (scenario.event() == Event.LARGE_WRITES || scenario.event() == Event.SCRIPT)
                && nextLargeNanos != Long.MAX_VALUE;
    }

    /// A script is a small request, whatever it goes on to write.
    private boolean admitsLargeWrite() {
        long requestBytes = scenario.event() == Event.SCRIPT ? SMALL_WRITE_BYTES : scenario.largeBytes();
        return !backPressure.isAtLimit()
                && !backPressure.holdsLarge(requestBytes)
                && (snapshot == null || snapshot.admits(requestBytes, stream.offset()));
    }

    /// Moves the offset without storing any bytes.
    private void append(long bytes) {
        stream.restartAt(stream.offset() + bytes);
    }
}
