package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.DropClients;
import io.redisreplicaset.datanode.membership.Effect.HandOffClients;
import io.redisreplicaset.datanode.membership.Effect.Log;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import io.redisreplicaset.datanode.membership.WriteGate.Parking;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A master's handling of ordinary clients: which commands run, which block, and which replies may be sent.
///
/// [WriteGate] decides whether a write runs; [QuorumGate] decides when its reply is sent.
final class Mastership {
    static final String READONLY = "READONLY This node is not the master of its set";
    static final String ISOLATED = "NOREPLICAS This master has not heard from a majority of its set in time";
    static final String ISOLATED_READ =
            "MASTERDOWN This master has not heard from a majority of its set in time, so its data may be stale";
    static final String DEPOSED_READ =
            "MASTERDOWN This node is no longer the master of its set, and has no new master yet";

    private static final WriteVerdict EXECUTE = new WriteVerdict.Execute();

    /// The progress of a switchover away from this master.
    private enum HandOver {
        NONE,
        /// The master has stepped down for a FENCE, and its clients are blocked until the new epoch is on disk.
        PROMISING,
        /// The clients have been handed over to the next master.
        DONE
    }

    private final boolean holdsReplies;
    private final boolean waitsForDisk;
    private final QuorumGate quorum = new QuorumGate();
    private final WriteGate writes;
    private final IsolationGrace grace;
    private final boolean closesWhenIsolated;
    private boolean isMaster;
    private long epoch;
    private long committedEpoch;

    /// When the main thread last returned from a long command that began while the master's write lease was valid.
    private long returnedAtNanos = WriteGate.CLOSED;
    private HandOver handOver = HandOver.NONE;

    /// The error for writes while an import makes the replica set read-only; otherwise empty.
    private Optional<String> readOnly = Optional.empty();

    /// The `writesOpen` value last sent to watchers.
    private boolean reportedWritesOpen;

    Mastership(MembershipConfig config) {
        holdsReplies = config.holdsReplies();
        waitsForDisk = config.waitsForDisk();
        writes = new WriteGate(config);
        grace = new IsolationGrace(config.isolationTimeoutNanos());
        closesWhenIsolated = config.closesWritesWhenIsolated();
    }

    /// Begins an epoch as master. Blocked clients resume, and writes open once the marker is in the replication stream.
    List<Effect> begin(HistoryMarker marker, String self) {
        boolean hasParked = writes.parking() != Parking.NOTHING;
        isMaster = true;
        handOver = HandOver.NONE;
        epoch = marker.epoch();
        applySourceStage(marker);
        reportedWritesOpen = false;
        writes.unpark();
        quorum.begin(marker.epoch(), self, marker.voters(), marker.writeQuorum());
        if (waitsForDisk) {
            quorum.stored(0);
        }
        return hasParked ? List.of(new Log(ClientStatusMessage.CLIENTS_RESUMED)) : List.of();
    }

    /// Makes the master read-only or writable according to the marker's import stage.
    void applySourceStage(HistoryMarker marker) {
        readOnly = marker.source().flatMap(mark -> mark.stage().refusal());
    }

    /// Steps down as master. Clients are blocked briefly rather than disconnected, in case this node is promoted again.
    List<Effect> depose(long nowNanos) {
        isMaster = false;
        handOver = isPaused() ? HandOver.PROMISING : HandOver.NONE;
        quorum.freeze();
        writes.park(Parking.EVERYTHING, nowNanos + MembershipConfig.PARK_NANOS);
        reportedWritesOpen = false;
        return List.of(new Log(ClientStatusMessage.CLIENTS_WAIT));
    }

    /// Resumes as master of the same epoch after an abandoned fence.
    List<Effect> resume(long nowNanos) {
        boolean hasParked = writes.parking() != Parking.NOTHING;
        isMaster = true;
        handOver = HandOver.NONE;
        quorum.resume();
        writes.unpark();
        List<Effect> effects =
                new ArrayList<>(hasParked ? List.of(new Log(ClientStatusMessage.CLIENTS_RESUMED)) : List.of());
        effects.addAll(notifyIfWritesChanged(nowNanos));
        effects.addAll(notifyIfMarkerCommitted());
        return effects;
    }

    /// In a switchover, hands clients over to the next master once the new epoch is on disk. Writes were paused, so
    /// that node has all data, and new connections are routed to it even while it is being promoted. Clients that
    /// reconnect to this node block.
    List<Effect> handOver() {
        if (handOver != HandOver.PROMISING) {
            return List.of();
        }
        handOver = HandOver.DONE;
        return List.of(new HandOffClients(READONLY));
    }

    /// Ends the master role on becoming a replica. After a handover, remaining clients are not disconnected again: they
    /// connected when this node was no longer master.
    List<Effect> demote() {
        boolean haveGone = handOver == HandOver.DONE;
        List<Effect> ended = endWait();
        return haveGone ? List.of(new Log(ClientStatusMessage.CLIENTS_RESUMED)) : ended;
    }

    /// Ends the wait of a former master's blocked clients by disconnecting them. In a switchover they are handed to
    /// the next master instead, even if the new epoch is not on disk yet.
    private List<Effect> endWait() {
        boolean isPlanned = handOver == HandOver.PROMISING;
        List<Effect> dropped = dropClients();
        return isPlanned ? List.of(new HandOffClients(READONLY)) : dropped;
    }

    /// Disconnects all ordinary clients, so that none keeps assuming that this node is the master.
    List<Effect> dropClients() {
        isMaster = false;
        handOver = HandOver.NONE;
        quorum.freeze();
        writes.unpark();
        reportedWritesOpen = false;
        return List.of(new DropClients(READONLY));
    }

    List<Effect> pause(long untilNanos) {
        writes.park(Parking.WRITES, untilNanos);
        reportedWritesOpen = false;
        return List.of(new Log(ClientStatusMessage.WRITES_WAIT), new Notify(StatusEvent.WRITES));
    }

    List<Effect> endPause(long nowNanos) {
        if (!isPaused()) {
            return List.of();
        }
        writes.unpark();
        reportedWritesOpen = nowNanos < writesOpenUntilNanos();
        return List.of(new Log(ClientStatusMessage.CLIENTS_RESUMED), new Notify(StatusEvent.WRITES));
    }

    boolean isPaused() {
        return writes.parking() == Parking.WRITES;
    }

    /// Renews the lease: a majority of the voters answered heartbeats sent at or after `majorityContactNanos`.
    void renewLease(int voters, long majorityContactNanos) {
        writes.renewLease(voters, majorityContactNanos);
    }

    List<Effect> markerAppended(long endOffset, long nowNanos) {
        if (quorum.markerIsAppended()) {
            // A further marker in the same epoch only updates the import state, so the commit offset stays valid.
            quorum.appended(endOffset);
        } else {
            quorum.markerAppended(endOffset);
            grace.promoted(nowNanos);
        }
        List<Effect> effects = new ArrayList<>(notifyIfWritesChanged(nowNanos));
        effects.addAll(notifyIfMarkerCommitted());
        return effects;
    }

    void appended(long endOffset) {
        quorum.appended(endOffset);
    }

    List<Effect> acked(String nodeId, long ackEpoch, long ackedOffset) {
        return quorum.acked(nodeId, ackEpoch, ackedOffset) ? notifyIfMarkerCommitted() : List.of();
    }

    /// Records that this node has fsynced epoch `storedEpoch` up to `offset`.
    List<Effect> stored(long storedEpoch, long offset) {
        if (!waitsForDisk || storedEpoch != epoch) {
            return List.of();
        }
        quorum.stored(offset);
        return notifyIfMarkerCommitted();
    }

    /// Notifies `REPLICASET WATCH` clients, once per epoch, that a write quorum holds the epoch's first stream entry.
    private List<Effect> notifyIfMarkerCommitted() {
        if (committedEpoch == epoch || !quorum.markerIsCommitted()) {
            return List.of();
        }
        committedEpoch = epoch;
        return List.of(new Notify(StatusEvent.COMMITTED));
    }

    long writesOpenUntilNanos() {
        return isMaster && quorum.markerIsAppended() && readOnly.isEmpty() ? writes.openUntilNanos() : WriteGate.CLOSED;
    }

    WriteVerdict verdict(long nowNanos) {
        if (!isMaster) {
            return readsAreParked() ? new WriteVerdict.Park() : new WriteVerdict.Refuse(READONLY);
        }
        if (!quorum.markerIsAppended() || isPaused()) {
            return new WriteVerdict.Park();
        }
        if (isIsolated(nowNanos)) {
            return withoutMajority(ISOLATED, nowNanos);
        }
        return readOnly.isEmpty() ? new WriteVerdict.Execute() : new WriteVerdict.Refuse(readOnly.get());
    }

    /// Decides whether a read runs, blocks or is rejected on a master or a fenced former master.
    WriteVerdict readVerdict(long nowNanos) {
        if (readsAreParked()) {
            return new WriteVerdict.Park();
        }
        if (!isMaster) {
            return closesWhenIsolated ? new WriteVerdict.Refuse(DEPOSED_READ) : EXECUTE;
        }
        return nowNanos < writes.isolationDeadlineNanos() ? EXECUTE : withoutMajority(ISOLATED_READ, nowNanos);
    }

    private WriteVerdict withoutMajority(String error, long nowNanos) {
        return grace.isOver(nowNanos) ? new WriteVerdict.Refuse(error) : new WriteVerdict.Park();
    }

    /// Records that the main thread was busy for `nanos` and sent no heartbeats. The master's write lease is not
    /// extended: commands wait until heartbeats renew it.
    void wasAbsent(long nanos, long nowNanos) {
        if (nowNanos - nanos < writes.isolationDeadlineNanos()) {
            returnedAtNanos = nowNanos;
        }
        grace.extend(nanos, nowNanos);
        checkLease(nowNanos);
    }

    /// Whether the master's write lease has expired, and writes are blocked, not yet rejected, until heartbeats
    /// renew it.
    boolean awaitsLease(long nowNanos) {
        return isMaster && isIsolated(nowNanos) && !grace.isOver(nowNanos);
    }

    /// Whether the lease ran out during a long command, and nothing shows yet that this master is isolated.
    private boolean awaitsLeaseAfterLongCommand(long nowNanos) {
        return awaitsLease(nowNanos)
                && grace.hasStarted()
                && returnedAtNanos != WriteGate.CLOSED
                && writes.isolationDeadlineNanos() <= returnedAtNanos;
    }

    /// Whether nothing but the pause of a switchover keeps writes closed.
    boolean isOnlyPaused(long nowNanos) {
        return isMaster && isPaused() && readOnly.isEmpty() && nowNanos < writes.isolationDeadlineNanos();
    }

    /// The `writesOpen` status field: true if writes run now, or only wait for heartbeats that a long command delayed.
    boolean acceptsWrites(long nowNanos) {
        return nowNanos < writesOpenUntilNanos() || (readOnly.isEmpty() && awaitsLeaseAfterLongCommand(nowNanos));
    }

    /// Whether writes are closed because no majority is reachable. False while writes are paused.
    boolean isIsolated(long nowNanos) {
        return quorum.markerIsAppended() && !isPaused() && nowNanos >= writes.openUntilNanos();
    }

    boolean readsAreParked() {
        return writes.parking() == Parking.EVERYTHING;
    }

    long repliesReleasedUpToOffset() {
        return holdsReplies && (isMaster || readsAreParked()) ? quorum.committedOffset() : Long.MAX_VALUE;
    }

    long announceableOffset() {
        return holdsReplies ? quorum.committedOffset() : Long.MAX_VALUE;
    }

    long committedOffset() {
        return isMaster ? quorum.committedOffset() : 0;
    }

    long committedEpoch() {
        return isMaster ? committedEpoch : 0;
    }

    List<Effect> tick(long nowNanos) {
        List<Effect> effects = new ArrayList<>();
        if (nowNanos >= writes.parkedUntilNanos()) {
            effects.addAll(isPaused() ? endPause(nowNanos) : endWait());
        }
        effects.addAll(notifyIfWritesChanged(nowNanos));
        return effects;
    }

    long nextDeadlineNanos() {
        long isolation = isMaster && !grace.hasStarted() ? writes.isolationDeadlineNanos() : Long.MAX_VALUE;
        return Math.min(writes.parkedUntilNanos(), isolation);
    }

    private void checkLease(long nowNanos) {
        if (isMaster) {
            grace.observe(writes.isolationDeadlineNanos(), quorum.markerIsCommitted(), nowNanos);
        }
    }

    /// Notifies watchers if writes have opened or closed since the last notification.
    List<Effect> notifyIfWritesChanged(long nowNanos) {
        checkLease(nowNanos);
        boolean isOpen = nowNanos < writesOpenUntilNanos();
        if (isOpen == reportedWritesOpen) {
            return List.of();
        }
        reportedWritesOpen = isOpen;
        return List.of(new Notify(StatusEvent.WRITES));
    }
}
