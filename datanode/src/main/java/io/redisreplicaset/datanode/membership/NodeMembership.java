package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Effect.CloseUpstream;
import io.redisreplicaset.datanode.membership.Effect.ConnectUpstream;
import io.redisreplicaset.datanode.membership.Effect.Notify;
import io.redisreplicaset.datanode.membership.Effect.SaveSnapshot;
import io.redisreplicaset.datanode.membership.Outcome.Accepted;
import io.redisreplicaset.datanode.membership.Outcome.Refused;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A data node's failover state machine: its promised epoch, its role, and whether a client's write may run.
///
/// Mutable, and main thread only. It does no I/O and reads no clock; `nowNanos` is monotonic time since process start.
/// Commands return [Effect]s, which the caller executes in order before replying. See `package-info` for the states.
public final class NodeMembership {
    private static final WriteVerdict EXECUTE = new WriteVerdict.Execute();

    private final NodeState node;
    private final CoordinatorCommands commands;
    private final ReplicaSide replica;
    private final SourceSide source;
    private boolean shuttingDown;

    /// A newly started state machine, and the effects to execute before the node serves any request.
    public record Boot(NodeMembership membership, List<Effect> effects) {
        public Boot {
            effects = List.copyOf(effects);
        }
    }

    private NodeMembership(NodeState node) {
        this.node = node;
        commands = new CoordinatorCommands(node);
        replica = new ReplicaSide(node);
        source = new SourceSide(node);
    }

    /// Starts a node with writes closed, whatever its previous role. A replica reconnects to its last upstream.
    ///
    /// @param metaOnDisk empty if the disk is new
    /// @param freshNodeId used if the disk is new
    /// @throws IllegalArgumentException if the data directory belongs to another replica set
    public static Boot boot(
            MembershipConfig config, Optional<NodeMeta> metaOnDisk, String freshNodeId, LoadedHistory loaded) {
        NodeMeta onDisk = metaOnDisk.orElseGet(() -> NodeMeta.ofNewDisk(config.setId(), freshNodeId));
        config.requireOwn(onDisk.setId(), "node.meta");
        loaded.marker().ifPresent(marker -> config.requireOwn(marker.setId(), "the data"));
        boolean isNewDisk = metaOnDisk.isEmpty();
        // Decide whether the loaded data has every acked write. The position saved at a clean shutdown takes
        // precedence: an AOF that ends elsewhere has been replaced.
        boolean holdsAll = onDisk.cleanShutdown().map(loaded::isExactly).orElse(loaded.everyAckWasOnDisk());
        NodeState node = new NodeState(config, onDisk, loaded, isNewDisk || holdsAll);
        List<Effect> effects = new ArrayList<>();
        // Erase the clean-shutdown position from `node.meta` before acking new writes. After a crash it would wrongly
        // prove that no acked write was lost.
        effects.add(node.promises.write());
        Optional<Upstream> lastUpstream =
                node.promises.meta().upstream().filter(upstream -> upstream.epoch() == node.promises.promisedEpoch());
        if (lastUpstream.isPresent()) {
            node.setRole(Role.REPLICA);
            node.setEpoch(lastUpstream.get().epoch());
            effects.add(new ConnectUpstream(lastUpstream.get()));
        }
        return new Boot(new NodeMembership(node), effects);
    }

    public CoordinatorCommands commands() {
        return commands;
    }

    /// The operations of a node that has an upstream.
    public ReplicaSide replica() {
        return replica;
    }

    /// The operations for importing from an external server, or being imported by another replica set.
    public SourceSide source() {
        return source;
    }

    // ------------------------------------------------------------------ heartbeats

    /// Handles a peer's `REPLICASET HEARTBEAT`. Execute the effects, then reply with [#heartbeatAnswer()].
    public Outcome heartbeat(String setId, long peersPromisedEpoch, long nowNanos) {
        return node.config
                .refusalOf(setId)
                .<Outcome>map(refused -> refused)
                .orElseGet(() -> new Accepted(onPeerEpoch(peersPromisedEpoch, nowNanos)));
    }

    public HeartbeatAnswer heartbeatAnswer() {
        return new HeartbeatAnswer(
                node.nodeId(),
                node.config.name(),
                node.promises.durable().promisedEpoch(),
                node.role().word(),
                node.epoch(),
                node.history.offset());
    }

    /// A peer answered the heartbeat that was sent to it at `askedAtNanos`.
    public List<Effect> heartbeatAnswered(String peer, long askedAtNanos, HeartbeatAnswer answer, long nowNanos) {
        node.peers.answered(peer, askedAtNanos, answer, nowNanos);
        List<Effect> effects = new ArrayList<>(onPeerEpoch(answer.promisedEpoch(), nowNanos));
        if (answer.isOfMaster() && !node.promises.isTooFarAhead(answer.epoch())) {
            node.peers.masterAnswered(answer.epoch(), askedAtNanos);
            node.history.onMasterOffset(answer.epoch(), answer.offset(), askedAtNanos);
            effects.addAll(node.history.checkIntact());
        }
        node.refreshIsolation();
        effects.addAll(node.mastership.notifyIfWritesChanged(nowNanos));
        return effects;
    }

    /// The connection to a peer was closed, or could not be opened.
    public List<Effect> peerDisconnected(String peer) {
        return node.peers.disconnected(peer) ? List.of(new Notify(StatusEvent.PEER)) : List.of();
    }

    /// Steps down as master if a peer reports a later epoch.
    private List<Effect> onPeerEpoch(long peerEpoch, long nowNanos) {
        if (!node.isMaster() || peerEpoch <= node.epoch() || node.promises.isTooFarAhead(peerEpoch)) {
            return List.of();
        }
        return depose(nowNanos);
    }

    private List<Effect> depose(long nowNanos) {
        List<Effect> effects = new ArrayList<>(node.depose(nowNanos));
        effects.add(new Notify(StatusEvent.ROLE));
        return effects;
    }

    // ------------------------------------------------------------------ long commands

    /// Records that the main thread was busy for `absentNanos` and exchanged no heartbeats. Up to 1/4 of the detection
    /// timeout still counts as peer silence, so that a node running back-to-back long commands can detect a
    /// failure.
    public void wasAbsent(long absentNanos, long nowNanos) {
        long excusedNanos = absentNanos - node.config.detectionTimeoutNanos() / 4;
        if (excusedNanos > 0) {
            node.peers.excuseSilence(excusedNanos, nowNanos);
            node.mastership.wasAbsent(absentNanos, nowNanos);
        }
    }

    /// Whether this master's lease has run out, and writes still wait for its renewal.
    public boolean awaitsLease(long nowNanos) {
        return node.mastership.awaitsLease(nowNanos);
    }

    /// Whether nothing but the pause of a switchover keeps writes closed.
    public boolean isOnlyPaused(long nowNanos) {
        return node.mastership.isOnlyPaused(nowNanos);
    }

    /// Whether this data node was deposed, or has promised an epoch in which it has no role yet.
    public boolean isFenced() {
        return node.role() == Role.FENCED || (node.isReplica() && node.promises.promisedEpoch() > node.epoch());
    }

    /// Whether this deposed master has a successor.
    public boolean isReplaced(long nowNanos) {
        return node.role() == Role.FENCED && heardMaster(nowNanos).epoch() > node.epoch();
    }

    /// Steps down as master without promising a new epoch, if another voter could take over.
    public List<Effect> resign(long nowNanos) {
        return node.isMaster() && node.history.voters().size() > 1 ? depose(nowNanos) : List.of();
    }

    // ------------------------------------------------------------------ clients

    /// The time until which writes may run. The hot path needs only this comparison, and calls [#writeVerdict] if it
    /// fails.
    public long writesOpenUntilNanos() {
        return node.mastership.writesOpenUntilNanos();
    }

    public WriteVerdict writeVerdict(long nowNanos) {
        return node.mastership.verdict(nowNanos);
    }

    /// Decides whether a read runs, blocks or is rejected. A master without a majority stops reads as well as writes,
    /// because a successor may have newer data.
    public WriteVerdict readVerdict(long nowNanos) {
        return isOrWasMaster() ? node.mastership.readVerdict(nowNanos) : EXECUTE;
    }

    /// Where to route a client that wants the master. An isolated master returns no route: another may have been
    /// elected, so its data may be stale.
    public MasterRoute masterRoute(long nowNanos) {
        if (node.isMaster()) {
            return node.mastership.isIsolated(nowNanos) ? new MasterRoute.Nowhere() : new MasterRoute.Here();
        }
        return MasterRoute.fromElsewhere(
                Math.max(node.epoch(), node.promises.promisedEpoch()), upstream(), node.peers.statuses(nowNanos));
    }

    private Optional<Upstream> upstream() {
        return node.isReplica() ? node.promises.meta().upstream() : Optional.empty();
    }

    /// `REPLICASET CLIENT`: another node proxies a client that wants the master of `knownEpoch`. Only the master
    /// accepts, so proxy loops are impossible.
    public Outcome acceptProxiedClient(String setId, long knownEpoch, long nowNanos) {
        Optional<Refused> refusal = node.config.refusalOf(setId);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        boolean isMaster = masterRoute(nowNanos) instanceof MasterRoute.Here && node.epoch() >= knownEpoch;
        return isMaster
                ? new Accepted(List.of())
                : new Refused("NOTMASTER This node is " + node.role().word() + " of epoch " + node.epoch()
                        + ", and the client asks for the master of epoch " + knownEpoch);
    }

    /// Whether reads are blocked because this master was just fenced. They could otherwise return data that a new
    /// master has overwritten.
    public boolean readsAreParked() {
        return node.mastership.readsAreParked();
    }

    /// The replication offset up to which replies may be sent. A write waits for its own end offset, a read for that of
    /// the preceding write. `Long.MAX_VALUE` if replies do not wait for a quorum.
    public long repliesReleasedUpToOffset() {
        return node.mastership.repliesReleasedUpToOffset();
    }

    /// Pub/Sub messages, keyspace events and invalidations may be sent up to this offset, on a replica too: no failover
    /// can undo their writes. `Long.MAX_VALUE` under an `Async` master, or an upstream that reports no commits.
    public long announceableOffset() {
        return isOrWasMaster() ? node.mastership.announceableOffset() : node.upstreamCommitOffset;
    }

    // ------------------------------------------------------------------ a master's stream and replicas

    /// Confirms that [Effect.AppendMarker] has written the epoch's first stream entry, ending at `endOffset`. The
    /// new master may now accept writes.
    public List<Effect> markerAppended(long endOffset, long nowNanos) {
        node.history.advanceTo(endOffset);
        return node.mastership.markerAppended(endOffset, nowNanos);
    }

    /// Records that the master's replication stream has grown to `endOffset`.
    public void appended(long endOffset) {
        node.history.advanceTo(endOffset);
        node.mastership.appended(endOffset);
    }

    /// Handles `REPLCONF replicaset-ack`, which may advance [#repliesReleasedUpToOffset()].
    ///
    /// @return effects if this ack commits the epoch marker; otherwise empty
    /// @throws IllegalArgumentException if the ack is beyond the end of the stream; the caller must close that link
    public List<Effect> acked(String nodeId, long ackEpoch, long ackedOffset) {
        return node.mastership.acked(nodeId, ackEpoch, ackedOffset);
    }

    /// Handles a member replica's handshake. If accepted, execute the effects, then reply `+REPLICASET <epoch>
    /// <nodeId>` with [#upstreamEpoch()].
    public Outcome onReplicaHello(ReplicaHello hello, long nowNanos) {
        return heartbeat(hello.setId(), hello.epoch(), nowNanos);
    }

    /// The epoch that this node can serve as an upstream; 0 for none.
    public long upstreamEpoch() {
        return node.isMaster() || node.isReplica() ? node.epoch() : 0;
    }

    /// Checks whether a full sync may be served. Returns empty if so, otherwise the error reply without its leading
    /// `-`.
    ///
    /// @param requestedOffset the replica's reported offset; -1 if it requested a full sync
    public Optional<String> refusalOfFullSync(ReplicaHello asking, long requestedOffset) {
        return FullSyncGuard.refusalToServe(
                node.history.epoch(), node.history.rootEpoch(), node.history.offset(), asking, requestedOffset);
    }

    // ------------------------------------------------------------------ timers, disk, shutdown

    /// Called once `written` has been fsynced to `node.meta`.
    public List<Effect> persisted(NodeMeta written, long nowNanos) {
        boolean isNewPromise = written.promisedEpoch() > node.promises.durable().promisedEpoch();
        node.promises.persisted(written);
        List<Effect> effects = new ArrayList<>();
        if (node.isMaster() && written.promisedEpoch() > node.epoch()) {
            // This node resumed as master while its vote for a later epoch was still being written. The vote is now on
            // disk and an election may count it, so step down.
            effects.addAll(node.depose(nowNanos));
        }
        if (isNewPromise) {
            effects.addAll(node.mastership.handOver());
            effects.add(new Notify(StatusEvent.ROLE));
        }
        return effects;
    }

    /// Records that the AOF is fsynced up to `offset` in `epoch`, which may allow further acks.
    public List<Effect> stored(long epoch, long offset) {
        node.history.stored(epoch, offset);
        return node.mastership.stored(epoch, offset);
    }

    /// Whether the AOF, once it has the current data, may be marked as holding every acked write: see
    /// [LoadedHistory#everyAckWasOnDisk].
    public boolean aofHoldsAllAcks() {
        return node.config.waitsForDisk() && node.history.isIntact();
    }

    /// Whether some applied writes cannot be acked until they are fsynced. A crash that loses them loses no acked
    /// write.
    public boolean awaitsDisk() {
        return node.ackableOffset() < node.history.offset();
    }

    /// Processes expired deadlines. Call at [#nextDeadlineNanos] or soon after.
    public List<Effect> tick(long nowNanos) {
        return node.mastership.tick(nowNanos);
    }

    /// When [#tick] has something to do next; `Long.MAX_VALUE` for never.
    public long nextDeadlineNanos() {
        return node.mastership.nextDeadlineNanos();
    }

    /// When the next peer will exceed the detection timeout. The caller then pushes the status with the `peer` event.
    public long nextSuspicionNanos(long nowNanos) {
        return node.peers.nextSuspicionNanos(node.config.detectionTimeoutNanos(), nowNanos);
    }

    /// On SIGTERM, asks the coordinator to replace this node. The caller waits a bounded time for a successor, then
    /// calls [#stop].
    public List<Effect> requestShutdown() {
        shuttingDown = true;
        return List.of(new Notify(StatusEvent.SHUTDOWN));
    }

    /// SHUTDOWN ABORT: the node keeps running and can be elected again.
    public List<Effect> shutdownAborted() {
        if (!shuttingDown) {
            return List.of();
        }
        shuttingDown = false;
        return List.of(new Notify(StatusEvent.SHUTDOWN));
    }

    /// Shuts down cleanly. The process must ack nothing more, and exits after the effects.
    public List<Effect> stop(ReplicationId replicationId) {
        List<Effect> effects = new ArrayList<>(node.mastership.dropClients());
        if (node.isReplica()) {
            effects.add(new CloseUpstream());
            // A stopping replica resets its epoch to 0. The coordinator would take a fenced node with an epoch for that
            // epoch's master, whose vote alone decides an election.
            node.setEpoch(0);
        }
        node.setRole(Role.FENCED);
        shuttingDown = true;
        node.promises.markStopped();
        // Do not save data without a valid position. The file on disk may be older, but its position is correct.
        if (!node.history.isLost()) {
            effects.add(new SaveSnapshot());
        }
        // Record a clean shutdown only if the node holds every write that it acked: saving does not restore lost
        // writes.
        if (node.history.isIntact()) {
            CleanShutdown record = new CleanShutdown(node.history.epoch(), replicationId, node.history.offset());
            effects.addAll(node.promises.change(meta -> meta.stoppedAt(record)));
        }
        return List.copyOf(effects);
    }

    // ------------------------------------------------------------------ state

    public Role role() {
        return node.role();
    }

    /// Whether this node is the master, or a fenced master that has had no other role since.
    public boolean isOrWasMaster() {
        return node.isMaster() || (node.role() == Role.FENCED && node.epoch() > 0);
    }

    public String nodeId() {
        return node.nodeId();
    }

    /// The last epoch marker in this node's data, which every RDB must include.
    public Optional<HistoryMarker> marker() {
        return node.history.marker();
    }

    public HeardMaster heardMaster(long nowNanos) {
        return node.peers.heardMaster(nowNanos);
    }

    public List<PeerAddress> peerAddresses() {
        return node.peers.addresses();
    }

    public MembershipStatus status(long nowNanos) {
        return new MembershipStatus(
                node.config.setId(),
                node.nodeId(),
                node.config.name(),
                node.role(),
                node.promises.durable().promisedEpoch(),
                node.promises.durable().promisedTo(),
                node.epoch(),
                node.history.epoch(),
                node.history.rootEpoch(),
                node.history.voters(),
                node.history.writeQuorum(),
                node.mastership.committedEpoch(),
                node.mastership.committedOffset(),
                node.history.offset(),
                node.history.isIntact(),
                upstream(),
                node.mastership.acceptsWrites(nowNanos),
                node.isMaster() && node.mastership.isPaused(),
                shuttingDown,
                node.peers.statuses(nowNanos));
    }
}
