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

/// A data node's failover state machine. It tracks the node's role and election votes, and decides whether client
/// writes may run. See `package-info` for the states.
///
/// It does no I/O. Instead, methods return actions ([Effect]), which the caller executes in order before replying. It
/// reads no clock either: `nowNanos` is monotonic time since process start. Mutable, and main thread only.
public final class NodeMembership {
    private static final WriteVerdict EXECUTE = new WriteVerdict.Execute();
    private static final String NOT_MASTER_READ =
            "MASTERDOWN This node is not the master of its set, so it cannot serve a linearizable read";
    private static final String YIELDED_READ =
            "MASTERDOWN This set was cut over to another one, so it cannot serve a linearizable read";

    private final NodeState node;
    private final CoordinatorCommands commands;
    private final ReplicaSide replica;
    private final SourceSide source;
    private final Readiness readiness;
    private final MasterFinder finder;
    private final SelfElection election;
    private boolean shuttingDown;

    /// The result of startup: the failover state machine, and the actions that the caller must execute before
    /// serving requests.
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
        readiness = new Readiness(node);
        finder = new MasterFinder(node, commands);
        election = new SelfElection(node, commands);
    }

    /// Creates the failover state at startup. The node accepts no writes yet, even if it was the master before. A
    /// replica reconnects to the node that it last replicated from.
    ///
    /// @param metaOnDisk the contents of `node.meta`; empty if the disk is new
    /// @param freshNodeId the node ID to use if the disk is new
    /// @throws IllegalArgumentException if the data directory belongs to another replica set
    public static Boot boot(
            MembershipConfig config, Optional<NodeMeta> metaOnDisk, String freshNodeId, LoadedHistory loaded) {
        NodeMeta onDisk = metaOnDisk.orElseGet(() -> NodeMeta.ofNewDisk(config.setId(), freshNodeId));
        config.requireOwn(onDisk.setId(), "node.meta");
        loaded.marker().ifPresent(marker -> config.requireOwn(marker.setId(), "the data"));
        boolean isNewDisk = metaOnDisk.isEmpty();
        // Check whether the loaded data has every write that this node acknowledged. After a clean shutdown, the data
        // must end exactly at the offset saved then. Any other offset means that the files were replaced.
        boolean holdsAll = onDisk.cleanShutdown().map(loaded::isExactly).orElse(loaded.everyAckWasOnDisk());
        NodeState node = new NodeState(config, onDisk, loaded, isNewDisk || holdsAll);
        List<Effect> effects = new ArrayList<>();
        // Clear the clean-shutdown entry in `node.meta` before acknowledging new writes. Otherwise a later crash could
        // look like a clean shutdown, and lost writes would go unnoticed.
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

    /// The part of the failover state machine that applies while this node is a replica.
    public ReplicaSide replica() {
        return replica;
    }

    /// The part of the state machine that handles data migration: from an external Redis server to this replica
    /// set, or from this replica set to another.
    public SourceSide source() {
        return source;
    }

    public MasterFinder finder() {
        return finder;
    }

    public Permits permits() {
        return node.permits;
    }

    public SelfElection election() {
        return election;
    }

    /// Whether this is a master that the voters elected without the operator.
    public boolean isSelfElected() {
        return node.isSelfElected();
    }

    public ReceivedCopy copy() {
        return node.copy;
    }

    public Readiness readiness() {
        return readiness;
    }

    // ---- Exchanging heartbeats, and reacting to a peer's later epoch

    /// Handles a peer's `REPLICASET HEARTBEAT`. The caller must execute the returned actions, then reply with
    /// [#heartbeatAnswer].
    public Outcome heartbeat(String setId, long peersPromisedEpoch, long nowNanos) {
        return node.config
                .refusalOf(setId)
                .<Outcome>map(refused -> refused)
                .orElseGet(() -> new Accepted(onPeerEpoch(peersPromisedEpoch, nowNanos)));
    }

    public HeartbeatAnswer heartbeatAnswer(long nowNanos) {
        return node.heartbeatAnswer(election.ballot(nowNanos));
    }

    /// A peer answered the heartbeat that was sent to it at `askedAtNanos`.
    public List<Effect> heartbeatAnswered(String peer, long askedAtNanos, HeartbeatAnswer answer, long nowNanos) {
        node.peers.answered(peer, askedAtNanos, answer, nowNanos);
        List<Effect> effects = new ArrayList<>(onPeerEpoch(answer.promisedEpoch(), nowNanos));
        if (answer.isOfMaster() && !node.promises.isTooFarAhead(answer.epoch())) {
            node.peers.masterAnswered(answer.epoch(), askedAtNanos);
            node.history.learnAncestry(answer.epoch(), answer.ancestry());
            node.history.onMasterOffset(answer.epoch(), answer.offset(), askedAtNanos);
            effects.addAll(node.history.checkIntact());
        }
        effects.addAll(node.permits.peerAnswered(answer));
        effects.addAll(replica.peerAnswered(askedAtNanos, answer, nowNanos));
        if (!node.promises.isTooFarAhead(answer.committedEpoch())) {
            node.vote.onCommit(answer.committedEpoch(), node.history.marker());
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
        return node.resign(nowNanos);
    }

    // ---- Handling long commands that block the main thread

    /// Records that the main thread was too busy to exchange heartbeats for `absentNanos`, so that peers are not
    /// blamed for the silence.
    ///
    /// A part of that time, up to 1/4 of the failure detection timeout, still counts. Otherwise a node that runs
    /// one long command after another would never detect a dead peer.
    public void wasAbsent(long absentNanos, long nowNanos) {
        long excusedNanos = absentNanos - node.config.detectionTimeoutNanos() / 4;
        if (excusedNanos > 0) {
            node.peers.excuseSilence(excusedNanos, nowNanos);
            node.mastership.wasAbsent(absentNanos, nowNanos);
        }
    }

    /// Whether this master has recently lost contact with the majority of nodes. For a short grace period, writes
    /// then wait instead of failing.
    public boolean awaitsLease(long nowNanos) {
        return node.mastership.awaitsLease(nowNanos);
    }

    /// Whether a majority of the voters has answered a heartbeat that was sent after that time. A data node that is
    /// still master then had no successor, because an answer with a later epoch deposes it.
    public boolean hasReachedMajoritySince(long nanos) {
        return node.peers.majorityContactNanos(node.history.voters(), nodeId()) > nanos;
    }

    /// Whether writes are paused for a switchover, and would be accepted otherwise.
    public boolean isOnlyPaused(long nowNanos) {
        return node.mastership.isOnlyPaused(nowNanos);
    }

    /// Whether this node is waiting for a new role, after stepping down as master or voting in an election.
    public boolean isFenced() {
        return node.role() == Role.FENCED || (node.isReplica() && node.promises.promisedEpoch() > node.epoch());
    }

    /// Whether this node has stepped down as master and has since heard from a newer master.
    public boolean isReplaced(long nowNanos) {
        return node.role() == Role.FENCED && heardMaster(nowNanos).epoch() > node.epoch();
    }

    /// Whether a connected voter follows this node's epoch, and has reported at least this offset.
    public boolean hasReplicaAt(long offset) {
        return node.peers.anyConnected(peer -> peer.role().equals(Role.REPLICA.word())
                && peer.epoch() == node.epoch()
                && peer.offset() >= offset
                && node.history.voters().contains(peer.nodeId()));
    }

    /// Steps down as master voluntarily, without casting a vote. Does nothing if this is the only voting node,
    /// since no other could take over.
    public List<Effect> resign(long nowNanos) {
        return node.isMaster() && node.history.voters().size() > 1 ? node.resign(nowNanos) : List.of();
    }

    // ---- Deciding whether to serve, hold or forward client requests

    /// The time until which this node may execute writes. Each write just compares the clock with this value, and
    /// calls the slower [#writeVerdict] only once it has passed.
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

    /// The error reply for a read under `linearizable-reads`; empty if the read may run. Only a master can confirm a
    /// read with a quorum, and that proves nothing once another set takes the writes. A replica's reads are not
    /// linearizable, so it serves only clients that connected to its own address.
    public Optional<String> refusalOfLinearizableRead(boolean asksForMaster) {
        return switch (node.role()) {
            case MASTER -> source.hasYielded() ? Optional.of(YIELDED_READ) : Optional.empty();
            case REPLICA -> asksForMaster ? Optional.of(NOT_MASTER_READ) : Optional.empty();
            case JOINING, FENCED -> Optional.of(NOT_MASTER_READ);
        };
    }

    /// Returns where to send a client that wants the master. A master that cannot reach a majority does not offer
    /// itself, because a new master may already have newer data.
    public MasterRoute masterRoute(long nowNanos) {
        if (node.isMaster()) {
            return node.mastership.isIsolated(nowNanos) ? new MasterRoute.Nowhere() : new MasterRoute.Here();
        }
        return MasterRoute.fromElsewhere(
                Math.max(node.epoch(), node.promises.promisedEpoch()),
                node.upstream(),
                node.peers.statuses(election::hasGivenUpOn, nowNanos));
    }

    /// Whether that peer answers and knows of this data node's epoch, so that its clients reach that master.
    public boolean leadsToMaster(String peerNodeId, long nowNanos) {
        return node.peers.answersSince(nowNanos - node.config.detectionTimeoutNanos()).stream()
                .anyMatch(peer -> peer.nodeId().equals(peerNodeId) && peer.committedEpoch() == node.epoch());
    }

    /// Handles `REPLICASET CLIENT`, with which another node asks to forward a client's connection to this one. This
    /// node accepts only if it is the master, in `knownEpoch` or later. So connections are never forwarded in a
    /// loop.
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

    /// Whether reads are blocked because this node has just stepped down as master. They could otherwise return
    /// data that a new master has overwritten.
    public boolean readsAreParked() {
        return node.mastership.readsAreParked();
    }

    /// The replication offset that a quorum has acknowledged. A command's reply, even a read's, is held back until
    /// this offset covers all writes up to that command. Returns `Long.MAX_VALUE` if replies do not wait for a
    /// quorum.
    public long repliesReleasedUpToOffset() {
        return node.mastership.repliesReleasedUpToOffset();
    }

    /// The replication offset up to which no failover can undo a write. Masters and replicas hold back the Pub/Sub
    /// messages, keyspace events and invalidations of later writes.
    ///
    /// Returns `Long.MAX_VALUE`, so that nothing is held back, with `Async` durability or if the upstream reports
    /// no such offset.
    public long announceableOffset() {
        return isOrWasMaster() ? node.mastership.announceableOffset() : node.upstreamCommitOffset;
    }

    // ---- Tracking a master's replication stream and its replicas' acks

    /// Called once the entry that announces this node as master is in the replication stream, ending at
    /// `endOffset`. The node may then accept writes. See [Effect.AppendMarker].
    public List<Effect> markerAppended(long endOffset, long nowNanos) {
        node.history.advanceTo(endOffset);
        return node.mastership.markerAppended(endOffset, nowNanos);
    }

    /// Records that the master's replication stream has grown to `endOffset`.
    public void appended(long endOffset) {
        node.history.advanceTo(endOffset);
        node.mastership.appended(endOffset);
    }

    /// Handles a replica's `REPLCONF replicaset-ack`. The ack may release client replies that wait for a quorum:
    /// see [#repliesReleasedUpToOffset()].
    ///
    /// @return a notification if this ack completes the master's first quorum; otherwise empty
    /// @throws IllegalArgumentException if the offset is beyond the end of the stream; the caller must disconnect
    ///     the replica
    public List<Effect> acked(String nodeId, long ackEpoch, long ackedOffset) {
        List<Effect> committed = node.mastership.acked(nodeId, ackEpoch, ackedOffset);
        if (!committed.isEmpty()) {
            node.refreshIsolation();
        }
        return committed;
    }

    /// Handles `REPLCONF replicaset`, with which a replica identifies itself before PSYNC. If it is accepted, the
    /// caller executes the returned actions and replies `+REPLICASET <epoch> <nodeId>`, using [#upstreamEpoch()].
    public Outcome onReplicaHello(ReplicaHello hello, long nowNanos) {
        return heartbeat(hello.setId(), hello.epoch(), nowNanos);
    }

    /// The epoch that this node reports to connecting replicas; 0 if it is neither a master nor a replica.
    public long upstreamEpoch() {
        return node.isMaster() || node.isReplica() ? node.epoch() : 0;
    }

    /// Checks whether a full sync may be served. Returns empty if so, otherwise the error reply without its leading
    /// `-`.
    ///
    /// @param requestedOffset the replica's reported offset; -1 if it requested a full sync
    public Optional<String> refusalOfFullSync(ReplicaHello asking, long requestedOffset) {
        return FullSyncGuard.refusalToServe(
                        node.history.epoch(), node.history.rootEpoch(), node.history.offset(), asking, requestedOffset)
                .or(() -> node.isReplica() ? FullSyncGuard.refusalToRelay(node.epoch(), asking) : Optional.empty());
    }

    // ---- Handling timers, completed disk writes and shutdown

    /// Called once `written` has been fsynced to `node.meta`.
    public List<Effect> persisted(NodeMeta written, long nowNanos) {
        boolean isNewPromise = written.promisedEpoch() > node.promises.durable().promisedEpoch();
        node.promises.persisted(written);
        List<Effect> effects = new ArrayList<>();
        if (node.isMaster() && written.promisedEpoch() > node.epoch()) {
            // This master's vote in a newer election has only now reached the disk. That vote may help to elect another
            // master, so step down.
            effects.addAll(node.depose(nowNanos));
        }
        if (isNewPromise) {
            effects.addAll(node.mastership.handOver());
            effects.add(new Notify(StatusEvent.ROLE));
        }
        return effects;
    }

    /// Records that the AOF is fsynced up to this epoch and replication offset. Writes that were waiting for the
    /// fsync can now be acknowledged.
    public List<Effect> stored(long epoch, long offset) {
        node.history.stored(epoch, offset);
        return node.mastership.stored(epoch, offset);
    }

    /// Whether an up-to-date AOF would contain every write that this node has acknowledged. The answer is stored in
    /// the AOF for the next startup: see [LoadedHistory#everyAckWasOnDisk].
    public boolean aofHoldsAllAcks() {
        return node.config.waitsForDisk() && node.history.isIntact();
    }

    /// Whether some writes have been applied but are waiting for an fsync before they are acknowledged. Losing them
    /// in a crash is therefore safe.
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

    /// The earliest time at which a peer that stays silent will count as down. The caller then sends the `peer`
    /// event to `REPLICASET WATCH` clients.
    public long nextSuspicionNanos(long nowNanos) {
        return node.peers.nextSuspicionNanos(node.config.detectionTimeoutNanos(), nowNanos);
    }

    /// Called on SIGTERM to tell the operator that this node is shutting down. The caller waits a limited time for
    /// another node to take over, then calls [#stop].
    public List<Effect> requestShutdown() {
        shuttingDown = true;
        return List.of(new Notify(StatusEvent.SHUTDOWN));
    }

    /// Whether a shutdown should wait for another master. A fenced master waits until it has heard from one: the
    /// operator may have missed its vote, may need it for another attempt, or may only be changing the voters.
    public boolean needsSuccessor() {
        return node.isMaster() || (isOrWasMaster() && !node.peers.heardMasterAfter(node.epoch()) && mayGetSuccessor());
    }

    /// Whether a peer that could take over is connected: a replica or, during an election, one in any role.
    public boolean mayGetSuccessor() {
        return node.peers.anyConnected(
                answer -> !node.isMaster() || answer.role().equals(Role.REPLICA.word()));
    }

    /// Handles SHUTDOWN ABORT. The node keeps running, and may be elected master again.
    public List<Effect> shutdownAborted() {
        if (!shuttingDown) {
            return List.of();
        }
        shuttingDown = false;
        return List.of(new Notify(StatusEvent.SHUTDOWN));
    }

    /// Starts a clean shutdown. The caller executes the returned actions and exits. No more writes may be acknowledged.
    public List<Effect> stop(ReplicationId replicationId) {
        List<Effect> effects = new ArrayList<>(node.mastership.dropClients());
        if (node.isReplica()) {
            effects.add(new CloseUpstream());
            // Reset the epoch, or the operator would mistake this stopping replica for a master that has stepped down.
            // That would be unsafe, because the old master's vote alone can decide an election.
            node.setEpoch(0);
        }
        node.setRole(Role.FENCED);
        shuttingDown = true;
        node.promises.markStopped();
        // Save the data only if its replication offset is known. Otherwise keep the existing file, which may be older
        // but has a correct offset.
        if (!node.history.isLost()) {
            effects.add(new SaveSnapshot());
        }
        // Mark the shutdown as clean only if this node has every write that it acknowledged. It may still lack some
        // from an earlier crash.
        if (node.history.isIntact()) {
            CleanShutdown record = new CleanShutdown(node.history.epoch(), replicationId, node.history.offset());
            effects.addAll(node.promises.change(meta -> meta.stoppedAt(record)));
        }
        return List.copyOf(effects);
    }

    // ---- Reporting this node's role and status

    public Role role() {
        return node.role();
    }

    /// Whether this node is the master, or has stepped down as master and has no new role yet.
    public boolean isOrWasMaster() {
        return node.isOrWasMaster();
    }

    /// The offset that a majority has, even in `Async`; 0 unless this is a master whose marker is committed.
    public long committedOffset() {
        return node.mastership.committedOffset();
    }

    public String nodeId() {
        return node.nodeId();
    }

    /// The replication stream entry that identifies the epoch of this node's data. Every RDB must include it.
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
                node.isReplica() && node.catchUp.isPending(),
                node.upstream(),
                node.mastership.acceptsWrites(nowNanos),
                node.isMaster() && node.mastership.isPaused(),
                shuttingDown,
                node.peers.statuses(election::hasGivenUpOn, nowNanos));
    }
}
