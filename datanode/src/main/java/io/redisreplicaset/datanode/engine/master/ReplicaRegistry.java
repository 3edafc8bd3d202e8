package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.OutputLimits;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.replication.backlog.Backlog;
import io.redisreplicaset.datanode.replication.backlog.BacklogReader;
import io.redisreplicaset.datanode.replication.master.AckLedger;
import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The registry of this node's replicas: sends them the replication stream, records their acks, and disconnects those
/// that fall too far behind.
public final class ReplicaRegistry {
    private static final byte[] EMPTY_LINE = {'\n'};
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    /// Disconnecting a replica must free at least this much memory to be worth a full sync.
    private static final long MIN_RECOVERED_BYTES = 4 << 20;

    private final Environment env;
    private final NodeStats stats;
    private final FeatureGuard features;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final ReplicaOutput.Source outputs;
    private final StreamSender sender;
    private final Backlog backlog;
    private final ReplicaBackPressure backPressure;

    /// All clients that have sent REPLCONF or PSYNC.
    private final Map<Client, ReplicaPeer> peers = new LinkedHashMap<>();

    /// The replicas whose PSYNC or SYNC was accepted.
    private final List<ReplicaPeer> attached = new ArrayList<>();

    private final List<ReplicaPeer> replicas = new ArrayList<>();

    private Consumer<FullSyncTransfer> abandonedTransferListener = fullSync -> {};
    private long emptySinceNanos;
    private long awaitedOffset;

    public ReplicaRegistry(
            Environment env,
            NodeStats stats,
            Keyspace keyspace,
            WritePath writePath,
            MemoryLimits memoryLimits,
            Backlog backlog,
            ReplicaOutput.Source outputs,
            BooleanSupplier isServingMaster) {
        this.sender = new StreamSender(env.clock(), stats, writePath, attached, isServingMaster);
        this.backlog = backlog;
        this.env = env;
        this.stats = stats;
        this.features = new FeatureGuard(env, keyspace, writePath, attached, this::drop);
        this.writePath = writePath;
        this.memoryLimits = memoryLimits;
        this.outputs = outputs;
        this.backPressure = new ReplicaBackPressure(env, writePath, memoryLimits.use(), backlog);
        this.emptySinceNanos = env.clock().nanos();
        writePath.stream().beforeGrowth(this::keepWithinBuffers);
        memoryLimits.pressure().dropsReplicasBy(this::dropFurthestBehind);
    }

    /// Sets the callback for RDB transfers that are no longer needed.
    ///
    /// @param unwanted called to cancel an RDB transfer when its replica disconnects
    void onTransferAbandoned(Consumer<FullSyncTransfer> unwanted) {
        abandonedTransferListener = unwanted;
    }

    /// Returns the client's replica state, creating it if needed.
    public ReplicaPeer peer(Client client) {
        return peers.computeIfAbsent(
                client,
                c -> new ReplicaPeer(c, outputs.of(c.connection()), env.clock().nanos()));
    }

    public Backlog backlog() {
        return backlog;
    }

    FeatureGuard features() {
        return features;
    }

    public ReplicaBackPressure backPressure() {
        return backPressure;
    }

    public List<ReplicaPeer> attached() {
        return attached;
    }

    /// Those of [#attached] that keep a copy of the data, which leaves out archivers.
    public List<ReplicaPeer> replicas() {
        return replicas;
    }

    /// Whether a replica or a backup is waiting for a snapshot, or receiving one.
    public boolean isFullSyncRunning() {
        return attached.stream().anyMatch(peer -> !peer.attachedSession().isOnline());
    }

    /// Runs in every event-loop iteration, so it allocates nothing.
    boolean hasStandby() {
        for (int i = 0; i < replicas.size(); i++) {
            if (replicas.get(i).isStandby()) {
                return true;
            }
        }
        return false;
    }

    /// Turns the client's connection into a replica connection.
    void attach(ReplicaPeer peer) {
        peer.client().kind(Client.Kind.REPLICA);
        peer.output().delaysSmallPackets(env.settings().isOn(Directives.REPL_DISABLE_TCP_NODELAY));
        attached.add(peer);
        if (!peer.isArchiver()) {
            replicas.add(peer);
        }
    }

    public void clientGone(Client client) {
        ReplicaPeer peer = peers.remove(client);
        if (peer != null) {
            detach(peer);
        }
    }

    private void detach(ReplicaPeer peer) {
        if (!attached.remove(peer)) {
            return;
        }
        replicas.remove(peer);
        peer.releaseReader();
        FullSyncTransfer fullSync = peer.transfer();
        if (fullSync != null) {
            peer.setTransfer(null);
            abandonedTransferListener.accept(fullSync);
        }
        if (attached.isEmpty()) {
            emptySinceNanos = env.clock().nanos();
        }
        env.log().notice("Connection with replica " + peer.name() + " is closed");
    }

    /// Disconnects a replica and immediately releases its backlog reader.
    public void drop(ReplicaPeer peer) {
        detach(peer);
        peer.client().connection().close();
    }

    /// Disconnects all replicas, so that they reconnect and pick up a new replication id or data set.
    public void dropAll() {
        for (ReplicaPeer peer : List.copyOf(attached)) {
            drop(peer);
        }
        awaitedOffset = 0;
    }

    /// The monotonic time since which there have been no replicas; meaningless while one is attached.
    public long emptySinceNanos() {
        return emptySinceNanos;
    }

    public void emptySince(long nanos) {
        emptySinceNanos = nanos;
    }

    // ---- Sending the replication stream, and recording acks

    /// Sends the pending replication stream to every online replica for which it is due.
    ///
    /// @param commitOffset sent to the replicas that support commit notices
    public void pump(long commitOffset, Occasion occasion, long nowNanos) {
        features.beforeSend();
        if (hasStandby()) {
            awaitCommitOfStream();
        }
        sender.pump(commitOffset, occasion, nowNanos);
    }

    /// See [StreamSender#hasWorkFor].
    public boolean hasWorkFor(Occasion occasion, long nowNanos) {
        return sender.hasWorkFor(occasion, nowNanos);
    }

    /// Recomputes how far this master may get ahead of its replicas before client writes must wait.
    ///
    /// @param commitOffset the offset that a quorum has acknowledged; `CommitNotice.UNTRACKED` unless this is a
    ///     master with `Quorum` durability
    public void limitWrites(long commitOffset, long nowNanos) {
        long maxBytes = memoryLimits.use().bufferLimits().outputBytes();
        backPressure.update(replicas, limits(env.settings(), maxBytes), commitOffset, nowNanos);
    }

    /// How long the event loop may sleep.
    public long nanosUntilNextRun(long nowNanos) {
        long nanos = Math.min(backPressure.nanosUntilNextRun(), sender.nanosUntilNextRun(nowNanos));
        for (int i = 0; i < attached.size(); i++) {
            FullSyncTransfer transfer = attached.get(i).transfer();
            if (transfer != null) {
                nanos = Math.min(nanos, transfer.nanosUntilNextRun());
            }
        }
        return nanos;
    }

    /// Records that the replica wants to be notified when a quorum has `offset`, so that it can release Pub/Sub
    /// messages.
    public void awaitsCommit(ReplicaPeer peer, long offset) {
        if (peer.commits != null) {
            peer.commits.await(offset);
            awaitedOffset = Math.max(awaitedOffset, offset);
        }
    }

    /// Asks for the commit notices that a replica needs in order to serve a standby.
    void awaitCommitOfStream() {
        awaitedOffset = Math.max(awaitedOffset, writePath.stream().offset());
    }

    /// The highest offset for which a replica has asked to be notified once a quorum has it. If this node is itself
    /// a replica, it forwards that request towards the master.
    public long awaitedOffset() {
        return awaitedOffset;
    }

    /// Records that the replica acknowledged the replication stream up to `offset`.
    public void acked(ReplicaPeer peer, long offset) {
        ReplicaSession session = peer.session();
        if (session != null && session.acked(offset, env.clock().nanos())) {
            env.log().notice("Synchronization with replica " + peer.name() + " succeeded");
        }
    }

    /// Records a keepalive newline from a replica.
    public void resetTimeout(Client client) {
        ReplicaPeer peer = peers.get(client);
        if (peer != null && peer.session() != null) {
            peer.attachedSession().keepaliveReceived(env.clock().nanos());
        }
    }

    /// Restarts the replica's `repl-timeout` timer.
    public void resetTimeout(ReplicaPeer peer) {
        resetTimeout(peer.client());
    }

    /// Called after an RDB was fully sent. Disconnects a client that wanted only the RDB.
    void snapshotSent(ReplicaPeer peer) {
        if (peer.wantsSnapshotOnly) {
            detach(peer);
            // The kernel soon discards the unsent bytes of a closed socket, and a backup may be read much later.
            if (!peer.isBackup()) {
                peer.client().connection().closeAfterFlush();
            }
        }
    }

    // ---- Sending keepalives, and disconnecting replicas on a timeout or buffer limit

    /// Sends keepalives, and disconnects replicas that have timed out or exceed their output buffer limit.
    public void tick(long nowNanos) {
        Settings settings = env.settings();
        long timeoutNanos = settings.getLong(Directives.REPL_TIMEOUT_SECONDS) * NANOS_PER_SECOND;
        for (ReplicaPeer peer : List.copyOf(attached)) {
            boolean hasProgressed = peer.sampleProgress(nowNanos);
            if (hasProgressed
                    && peer.hello != null
                    && peer.isReceivingBeyond(writePath.replyGate().committedOffset())) {
                writePath.replyGate().extendTimeouts(BusyLimits.of(settings).maxAckDelayNanos(), nowNanos);
            }
            switch (peer.due(timeoutNanos, nowNanos)) {
                case NOTHING -> {}
                case SEND_KEEPALIVE -> peer.client().connection().send(EMPTY_LINE, 0, EMPTY_LINE.length);
                case TIMED_OUT_IN_FULL_SYNC -> {
                    env.log().warning("Disconnecting timedout replica (full sync): " + peer.name());
                    drop(peer);
                    continue;
                }
                case TIMED_OUT_ONLINE -> {
                    env.log().warning("Disconnecting timedout replica (streaming sync): " + peer.name());
                    drop(peer);
                    continue;
                }
            }
            BacklogReader reader = peer.reader();
            if (reader != null && reader.isLost()) {
                env.log()
                        .warning("Disconnecting replica " + peer.name() + ": the disk backlog no longer has offset "
                                + reader.nextOffset());
                drop(peer);
            } else if (isOverLimit(peer, nowNanos)) {
                dropOverLimit(peer);
            }
        }
    }

    /// The largest write does not count, because it enters the stream at once, however fast the replica is. The
    /// exception is an outside replica under a limit that the user has lowered, which works as in Redis.
    private boolean isOverLimit(ReplicaPeer peer, long nowNanos) {
        boolean isExempt = peer.hello != null || !backPressure.isOutputLimitLowered();
        long exemptBytes = isExempt ? writePath.stream().largestWriteBytes() : 0;
        // maxHeldBytes already allows for the largest write.
        OutputLimitWatch.Limits limits = limits(env.settings(), maxHeldBytes() - exemptBytes);
        return peer.isOverLimit(peer.throttle().holdsWriters() ? limits.withoutSoft() : limits, exemptBytes, nowNanos);
    }

    /// Disconnects replicas that exceed the output buffer limit, before more replication data is buffered. The
    /// periodic check is not enough: a spike of writes could use up all buffer memory first, which ends the
    /// process.
    private void keepWithinBuffers() {
        long limitBytes = maxHeldBytes();
        for (int i = attached.size() - 1; i >= 0; i--) {
            if (attached.get(i).heldBytes() > limitBytes || blocksDisk(attached.get(i), limitBytes)) {
                dropOverLimit(attached.get(i));
            }
        }
        backlog.keepWithinMemory();
    }

    private long maxHeldBytes() {
        long window = memoryLimits.use().bufferLimits().outputBytes();
        return window + Math.min(Long.MAX_VALUE - window, writePath.stream().largestWriteBytes());
    }

    /// Whether a replica for which no writer waits has filled the disk backlog. It must go before the memory is full
    /// too, or other lagging replicas would overflow with it.
    private boolean blocksDisk(ReplicaPeer peer, long limitBytes) {
        BacklogReader reader = peer.reader();
        return !peer.throttle().holdsWriters()
                && reader != null
                && reader.lagBytes() > limitBytes
                && backlog.isBlockedBy(reader);
    }

    /// Frees memory from the backlog, or else by disconnecting the replica with the largest output buffer.
    ///
    /// @return false if no replica is far enough behind for that to free much memory
    private boolean dropFurthestBehind() {
        if (backlog.releaseMemory(writePath.stream().capacityBytes() + MIN_RECOVERED_BYTES)) {
            return true;
        }
        Optional<ReplicaPeer> furthest = attached.stream()
                .filter(peer -> peer.heldBytes() > writePath.stream().capacityBytes() + MIN_RECOVERED_BYTES)
                .max(Comparator.comparingLong(ReplicaPeer::heldBytes));
        furthest.ifPresent(this::dropOverLimit);
        return furthest.isPresent();
    }

    private void dropOverLimit(ReplicaPeer peer) {
        env.log()
                .warning("Client id=" + peer.client().id() + " addr="
                        + peer.client().connection().remoteAddress() + " (replica " + peer.name()
                        + ") scheduled to be closed ASAP for overcoming of output buffer limits: "
                        + peer.heldBytes() + " bytes are pending");
        stats.outputLimitDisconnections++;
        drop(peer);
    }

    private static OutputLimitWatch.Limits limits(Settings settings, long limitBytes) {
        OutputLimits.Limit limit = settings.get(Directives.OUTPUT_LIMITS).replica();
        return new OutputLimitWatch.Limits(
                limit.hardBytes() == 0 ? limitBytes : Math.min(limit.hardBytes(), limitBytes),
                limit.softBytes(),
                limit.softSeconds() * NANOS_PER_SECOND,
                settings.getLong(Directives.REPL_BACKLOG_BYTES));
    }

    // ---- Listing replicas, and counting those that are up to date

    private Collection<ReplicaSession> sessions() {
        List<ReplicaSession> sessions = new ArrayList<>(replicas.size());
        for (int i = 0; i < replicas.size(); i++) {
            sessions.add(replicas.get(i).attachedSession());
        }
        return sessions;
    }

    /// The number of replicas that have acknowledged `offset`.
    public int holding(long offset) {
        return AckLedger.countAcked(sessions(), offset);
    }

    /// The number of replicas that have reported their AOF as fsynced up to `offset`.
    public int syncedTo(long offset) {
        return (int)
                replicas.stream().filter(peer -> peer.syncedOffset >= offset).count();
    }

    /// Replicas that count for `min-replicas-to-write`.
    public int good() {
        return AckLedger.countGood(
                sessions(),
                env.settings().getLong(Directives.MIN_REPLICAS_MAX_LAG_SECONDS),
                env.clock().nanos());
    }

    /// Whether `min-replicas-to-write` is not met.
    public boolean lacksGood() {
        long wanted = env.settings().getLong(Directives.MIN_REPLICAS_TO_WRITE);
        return wanted > 0 && env.settings().getLong(Directives.MIN_REPLICAS_MAX_LAG_SECONDS) > 0 && good() < wanted;
    }
}
