package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember.MemberDisk;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember.Ports;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.Succession;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.replication.MemberReplication;
import io.redisreplicaset.datanode.engine.source.Importer;
import io.redisreplicaset.datanode.engine.source.SourceReport;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.state.TypesRecord;
import io.redisreplicaset.datanode.membership.ClientStatusMessage;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.MetaQueue;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.Permit;
import io.redisreplicaset.datanode.membership.StatusEvent;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs the state machine that decides this node's role in the replica set ([NodeMembership]). It executes the
/// resulting actions in order, before any reply is sent.
///
/// The state machine exists only once the data is loaded. Until then, commands that need it get -LOADING.
final class MemberMachine {
    private final Environment env;
    private final Diagnostics diagnostics;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final PubSub pubSub;
    private final boolean holdsReplies;
    private final boolean waitsForDisk;
    private final StatusWatchers watchers;
    private final ServingClock serving;
    private final StageSaves stageSaves = new StageSaves();
    private final BacklogHold backlogHold = new BacklogHold();
    private @Nullable Ports ports;
    private @Nullable MetaWriter meta;
    private @Nullable NodeMembership membership;
    private final RespWriter scratch = new RespWriter(2048);
    private volatile @Nullable StatusSnapshot snapshot;
    private Optional<RestoreCheck> restore = Optional.empty();
    private boolean hasStopped;
    private boolean isLeaving;
    private boolean lackedBase;
    private boolean awaitedCutover;
    private long appendedOffset;
    private long appendedEpoch;
    private @Nullable Importer importer;
    private final TypeGate types;
    private Optional<ShardControl> shard = Optional.empty();
    private SavedState saved = SavedState.NONE;
    private boolean isElectionProven = true;
    private @Nullable CopySave copySave;

    /// An [Effect.SaveCopy] in progress.
    private record CopySave(long number, BooleanSupplier isDone) {}

    MemberMachine(
            Environment env,
            Diagnostics diagnostics,
            Dataset dataset,
            WritePath writePath,
            MemoryUse memoryUse,
            PubSub pubSub,
            MembershipConfig config) {
        this.env = env;
        this.diagnostics = diagnostics;
        this.dataset = dataset;
        this.writePath = writePath;
        this.memoryUse = memoryUse;
        this.pubSub = pubSub;
        this.holdsReplies = config.holdsReplies();
        this.waitsForDisk = config.waitsForDisk();
        this.watchers = new StatusWatchers(env.clock(), env.log(), this::writeStatus, this::publishStatus);
        this.serving = new ServingClock(holdsReplies);
        this.types = new TypeGate(env.log(), dataset, this);
    }

    void connect(Ports all) {
        ports = all;
        MemberDisk disk = all.disk();
        meta = new MetaWriter(
                disk.store(), disk.worker(), disk.mainThread(), env.clock(), env.log(), this::onMetaPersisted);
    }

    void connect(ShardControl control) {
        shard = Optional.of(control);
    }

    void connect(SavedState state) {
        saved = state;
    }

    TypeGate types() {
        return types;
    }

    SavedState saved() {
        return saved;
    }

    void connect(Importer ofSource) {
        importer = ofSource;
    }

    /// The component that replicates from an external server; null while the data is loading, or if none was injected.
    @Nullable
    Importer importer() {
        return membership == null ? null : importer;
    }

    /// Empty outside cluster mode.
    Optional<ShardControl> shard() {
        return shard;
    }

    Optional<SourceReport> source() {
        return Optional.ofNullable(importer()).flatMap(Importer::report);
    }

    void begin(NodeMembership.Boot boot) {
        membership = boot.membership();
        stageSaves.booted(boot.membership().source().stage());
        writePath.replyGate().on(holdsReplies);
        shard.ifPresent(control -> control.booted(boot.membership().nodeId()));
        applyEffects(boot.effects());
    }

    /// Returns the state machine that decides this node's role.
    ///
    /// @throws ErrorReply the data is still being loaded
    NodeMembership membership() {
        NodeMembership running = membershipIfLoaded();
        if (running == null) {
            throw new ErrorReply("LOADING " + dataset.loadProgress().text());
        }
        return running;
    }

    /// Returns the state machine for this node's role; null while the data is loading. On a master, the state
    /// machine is first updated with the current replication offset, so that it knows of the latest writes.
    @Nullable
    NodeMembership membershipIfLoaded() {
        long offset = writePath.stream().offset();
        if (membership != null && offset != appendedOffset && membership.isOrWasMaster()) {
            appendedOffset = offset;
            membership.appended(offset);
        }
        return membership;
    }

    Ports ports() {
        Ports all = ports;
        if (all == null) {
            throw new IllegalStateException("connect() has not been called");
        }
        return all;
    }

    private MetaWriter meta() {
        MetaWriter writer = meta;
        if (writer == null) {
            throw new IllegalStateException("connect() has not been called");
        }
        return writer;
    }

    /// The queue of pending writes to `node.meta`, the file with this node's election state.
    MetaQueue disk() {
        return meta().queue();
    }

    StatusWatchers watchers() {
        return watchers;
    }

    /// The last published status; thread-safe. Null while the data is being loaded and after the data node has stopped.
    @Nullable
    StatusSnapshot snapshot() {
        return snapshot;
    }

    void publishStatus() {
        if (membership != null) {
            StatusSnapshot _ = takeSnapshot(env.clock().nanos());
        }
    }

    void writeStatus(RespWriter reply) {
        long nowNanos = env.clock().nanos();
        takeSnapshot(nowNanos).writeStatus(reply, diagnostics.busy(), nowNanos);
    }

    /// Starts the check of the restored data that was just loaded.
    void checkRestore() {
        restore = Optional.of(new RestoreCheck(
                diagnostics.stats(), memoryUse, dataset.keyspace().size()));
    }

    Activity activity(long nowNanos) {
        return Activity.of(diagnostics.busy(), ports().replication().link(), nowNanos);
    }

    private StatusSnapshot takeSnapshot(long nowNanos) {
        diagnostics.busy().markResponsive(nowNanos);
        MetaQueue promises = disk();
        String diskError = promises.lastError().isEmpty() ? ports().saves().lastError() : promises.lastError();
        MembershipStatus status = membership().status(nowNanos);
        scratch.clear();
        MemberStatus.write(
                scratch,
                status,
                membership().permits().latest(),
                new MemberStatus.Timing(membership().heardMaster(nowNanos), serving.servingMillis(status, nowNanos)),
                env.settings(),
                diagnostics,
                dataset,
                memoryUse,
                restore,
                ports().replication(),
                backlogHold.apply(ports().replication().backlog(), nowNanos),
                new DiskReport(
                        promises.canPromise(),
                        diskError,
                        membership().awaitsDisk(),
                        lacksBase(),
                        membership().copy().awaitsSave(),
                        stageSaves.awaitsCutover(),
                        ports().saves().savedPercent(),
                        meta().space()),
                source());
        var taken = new StatusSnapshot(
                scratch,
                status.setId(),
                heartbeatAnswer(),
                ports().replication().link());
        snapshot = hasStopped ? null : taken;
        return taken;
    }

    HeartbeatAnswer heartbeatAnswer() {
        return membership()
                .heartbeatAnswer(env.clock().nanos())
                .withSavedSlots(shard.map(ShardControl::savedSlots).orElse(0L))
                .withTypes(TypesRecord.OF_THIS_RELEASE);
    }

    /// Whether each batch of the stream is fsynced at once, which sends an ack.
    boolean acksAfterFsync() {
        return waitsForDisk && !lacksBase();
    }

    private boolean lacksBase() {
        return waitsForDisk && writePath.aofBuffer().file().syncedOffset() < 0;
    }

    // ---- Executing the state machine's actions

    /// Executes the actions that the state machine returned for a REPLICASET command.
    ///
    /// @throws ErrorReply the state machine rejected the command
    void applyOrThrow(Outcome outcome) {
        switch (outcome) {
            case Outcome.Accepted(List<Effect> effects) -> applyEffects(effects);
            case Outcome.Refused(String error) -> throw new ErrorReply(error);
        }
    }

    /// Like [#applyOrThrow], for REPLICASET PROMOTE. Only the marker that this call appends reads `isProven`.
    void applyPromotion(Outcome outcome, boolean isProven) {
        isElectionProven = isProven;
        applyOrThrow(outcome);
    }

    void applyEffects(List<Effect> effects) {
        for (Effect effect : effects) {
            applyEffects(effect);
        }
        releaseReplies();
    }

    private void applyEffects(Effect effect) {
        switch (effect) {
            case Effect.PersistMeta(NodeMeta wanted) -> persist(wanted);
            case Effect.DropClients(String error) -> {
                env.log().notice("Disconnecting clients: " + error);
                ports().clients().dropClients(error);
            }
            case Effect.HandOffClients(String error) -> {
                ports().clients().handOffToNextMaster();
                applyEffects(new Effect.DropClients(error));
            }
            case Effect.CloseUpstream() -> ports().replication().closeUpstream();
            case Effect.ConnectUpstream(var upstream) -> ports().replication().connectUpstream(upstream);
            case Effect.ShiftReplicationId() -> {
                // A promoted node's data is authoritative, so it no longer waits for a full sync.
                dataset.state().memberPromoted();
                ports().replication().shiftReplicationId();
                dataset.runtimeState().promoted();
            }
            case Effect.AppendMarker(HistoryMarker marker) -> appendMarker(marker);
            case Effect.ExchangeHeartbeats(var peers) -> {
                ports().heartbeats().exchangeWith(peers);
                types.onPeersChanged();
                saved.save(SavedState.Part.PEERS, membership().nodeId(), SavedPeers.format(peers));
            }
            case Effect.SaveSnapshot() -> save();
            case Effect.SaveCopy(long number) -> {
                copySave = new CopySave(number, ports().saves().saveSoon());
                boolean _ = completeCopySave();
            }
            case Effect.SavePermit(Permit permit) ->
                saved.save(SavedState.Part.PERMIT, membership().nodeId(), permit.text());
            case Effect.Voted(long epoch, String candidate) ->
                env.log()
                        .notice("No master is serving and no operator has replaced it: voting for " + candidate
                                + " in epoch " + epoch);
            case Effect.Notify(StatusEvent event) -> announce(event);
            case Effect.Log(ClientStatusMessage logEntry) -> env.log().notice(logEntry.message());
        }
    }

    private void announce(StatusEvent event) {
        if (event == StatusEvent.COMMITTED) {
            serving.markerCommitted(appendedEpoch, env.clock().nanos());
        }
        watchers.push(event.word());
    }

    private void persist(NodeMeta wanted) {
        if (!isLeaving) {
            meta().write(wanted);
            return;
        }
        try {
            meta().writeNow(wanted);
        } catch (IOException refused) {
            throw new IllegalStateException("node.meta could not be written: " + refused.getMessage(), refused);
        }
    }

    /// Called once the election state (`node.meta`) is on disk. Sends the replies and acks that waited for that write.
    private void onMetaPersisted(NodeMeta written) {
        applyEffects(membership().persisted(written, env.clock().nanos()));
        ports().replication().ackSoon();
    }

    private void save() {
        try {
            ports().saves().save();
        } catch (IOException failed) {
            throw new IllegalStateException("the data could not be saved: " + failed.getMessage(), failed);
        }
    }

    /// @return whether the data of a full sync has just reached the disk
    private boolean completeCopySave() {
        CopySave present = copySave;
        if (present == null || !present.isDone().getAsBoolean()) {
            return false;
        }
        copySave = null;
        membership().copy().saved(present.number());
        return true;
    }

    private void appendMarker(HistoryMarker marker) {
        MemberReplication replication = ports().replication();
        writePath
                .mastership()
                .begin(new Succession(
                        replication.replicationId(),
                        replication.secondReplicationId(),
                        replication.secondOffset() - 1));
        pubSub.recent().keepFrom(writePath.stream().offset(), env.clock().nanos());
        boolean beginsEpoch = marker.epoch() != appendedEpoch;
        if (beginsEpoch && !isElectionProven && !membership().isSelfElected()) {
            shard.ifPresent(ShardControl::unconfirm);
        }
        long end = replication.appendMarker(marker);
        appendedOffset = end;
        if (beginsEpoch) {
            appendedEpoch = marker.epoch();
            env.log()
                    .notice("Master of epoch " + marker.epoch() + ", offset " + end + ", "
                            + marker.voters().size() + " voters, write quorum " + marker.writeQuorum());
        }
        if (!membership().isSelfElected()) {
            serving.markerAppended(marker.epoch(), env.clock().nanos());
        }
        applyEffects(membership().markerAppended(end, env.clock().nanos()));
        if (beginsEpoch) {
            shard.ifPresent(control -> control.promoted(marker.epoch()));
        }
    }

    // ---- Releasing held replies from the event loop, and stopping

    private void releaseReplies() {
        if (holdsReplies && membership != null) {
            writePath.replyGate().committed(membership.repliesReleasedUpToOffset(), membership.announceableOffset());
        }
    }

    /// Runs after each event-loop iteration. Starts pending writes of the election state, sends the replies that
    /// have reached a quorum, and updates status subscribers.
    void endOfIteration(long nowNanos) {
        meta().onSaveResult(ports().saves().lastError());
        meta().endOfIteration(nowNanos);
        releaseReplies();
        if (membership != null && !dataset.state().isLoading()) {
            stageSaves.track(membership.source().stage(), ports().saves());
        }
        if (completeCopySave() || (lackedBase && !lacksBase()) || (awaitedCutover && !stageSaves.awaitsCutover())) {
            watchers.push("synced");
        }
        lackedBase = lacksBase();
        awaitedCutover = stageSaves.awaitsCutover();
        watchers.keepAlive(nowNanos);
        pubSub.recent().expire(nowNanos);
    }

    /// Stops taking part in the replica set, for a graceful shutdown. Blocks until the data and the election state
    /// are saved.
    ///
    /// @throws IllegalStateException either could not be saved
    void stop() {
        // Stop answering status requests before the final save. Otherwise this node would report itself as busy, and
        // the operator and the other nodes would wait for it instead of replacing it.
        hasStopped = true;
        snapshot = null;
        isLeaving = true;
        try {
            if (membership != null) {
                applyEffects(membership()
                        .stop(new ReplicationId(ports().replication().replicationId())));
            }
        } finally {
            // Switch back to saving the election state in the background. A few requests may still run before the exit,
            // and they must not block on the disk or crash on a disk error.
            isLeaving = false;
        }
    }
}
