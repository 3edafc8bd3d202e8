package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.UpstreamAddress;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineWiring;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.master.ForkRecorder;
import io.redisreplicaset.datanode.engine.master.PsyncHandler;
import io.redisreplicaset.datanode.engine.master.ReplconfHandler;
import io.redisreplicaset.datanode.engine.master.ReplicaOutput;
import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.master.ReplicaSnapshots;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.replica.DisplacedCopies;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replica.ReplicaSink;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.engine.replica.UpstreamLoads;
import io.redisreplicaset.datanode.engine.shutdown.ShutdownParticipants;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.source.SourcePorts;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.verify.VerifyCommand;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.replication.BacklogReport;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.backlog.Backlog;
import io.redisreplicaset.datanode.replication.backlog.SegmentStore;
import io.redisreplicaset.datanode.replication.master.SendPacer;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import io.redisreplicaset.datanode.replication.replica.UpstreamLink;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Coordinates both sides of replication: this node's upstream, its replicas, and the stream that they share.
///
/// ```
///   upstream --- UpstreamFollower --> data, and the same bytes --.
///                                                                 +--> ReplicationStream --> ReplicaRegistry
///   clients ---- Dispatcher ------> Propagation -----------------'
/// ```
/// Client writes feed the stream on a master, and the upstream feeds it on a replica. Both roles use the same stream,
/// so the backlog survives a role change and replicas can partially resync.
public final class Replication
        implements ReplicationControl, ShutdownParticipants.Replicas, EventLoopTask, InfoSource, RdbMetadataSource {
    private static final int FAILOVER_ARGUMENTS = 4;

    private final Environment env;
    private final Diagnostics diagnostics;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final ClientState clientState;
    private final Ports ports;
    private final ReplicationLineage lineage;
    private final Backlog backlog;
    private final BacklogSizing sizing;
    private final ReplicaRegistry roster;
    private final PsyncHandler requests;
    private final ReplicaSnapshots snapshots;
    private final ForkRecorder forks;
    private final ReplicationCron cron;
    private final VerifyCommand verify;
    private @Nullable EngineWiring engine;
    private @Nullable Connected connected;

    /// During an import, the master's link to the external source, which is its only upstream.
    private Optional<UpstreamFollower> sourceLink = Optional.empty();

    /// Replication's dependencies on the rest of the node.
    public record Ports(
            SetMembership membership,
            UpstreamConnection.Connector connector,
            ReplicaOutput.Source outputs,
            SnapshotScheduler snapshotScheduler,
            SnapshotLoads loads,
            SnapshotDisk disk,
            SegmentStore segments) {}

    /// The components that need the engine, and so are created later in `connect`.
    private record Connected(
            UpstreamFollower follower,
            DisplacedCopies displaced,
            ReplicationInfo info,
            SetReplication memberReplication,
            Failover failover,
            CycleProbes cycles,
            ReplicaReports reports) {}

    public Replication(EngineCore core, Ports ports) {
        this.env = core.env();
        this.diagnostics = core.diagnostics();
        this.dataset = core.dataset();
        this.writePath = core.writePath();
        this.memoryLimits = core.memoryLimits();
        this.clientState = core.clientState();
        this.ports = ports;
        this.lineage = new ReplicationLineage(env, writePath.stream(), writePath.propagation());
        this.backlog = new Backlog(writePath.stream(), ports.segments());
        this.sizing = new BacklogSizing(env, memoryLimits.use(), writePath.stream(), backlog);
        this.roster = new ReplicaRegistry(
                env,
                diagnostics.stats(),
                dataset.keyspace(),
                writePath,
                memoryLimits,
                backlog,
                ports.outputs(),
                ports.membership()::isServingMaster);
        this.requests =
                new PsyncHandler(env.clock(), env.log(), diagnostics.stats(), lineage, roster, ports.membership());
        this.snapshots = new ReplicaSnapshots(
                env, diagnostics.stats(), dataset.functions(), lineage, roster, ports.snapshotScheduler(), this);
        this.forks = new ForkRecorder(
                lineage, roster, ports.membership(), dataset.runtimeState().forkRecord());
        this.cron = new ReplicationCron(env, writePath.stream(), this, ports.membership(), lineage, roster, snapshots);
        this.verify = new VerifyCommand(dataset, writePath.stream(), ports.snapshotScheduler(), env.clock());
        writePath.propagation().closedWhile(() -> !producesStream());
    }

    /// Creates the components that need the engine. It does not start replicating.
    public void connect(EngineWiring wiring) {
        engine = wiring;
        snapshots.savesBy(() -> wiring.snapshots().saveUrgently(true, false));
        UpstreamLoads loads = new UpstreamLoads(
                env,
                dataset,
                memoryLimits.use(),
                lineage,
                this::detachReaders,
                ports.membership(),
                ports.loads(),
                ports.disk());
        ReplicaSink intake = new ReplicaSink(
                writePath.stream(),
                writePath.aofBuffer(),
                lineage,
                ports.membership(),
                loads,
                wiring.context().commands(),
                roster::dropAll);
        UpstreamFollower follower = new UpstreamFollower(
                env,
                diagnostics.stats(),
                dataset.keyspace(),
                memoryLimits.reservations(),
                clientState.clients(),
                wiring.applier(),
                ports.membership(),
                ports.connector(),
                intake);
        Failover failover = new Failover(env.clock(), env.log(), clientState.pause(), this, lineage, roster, follower);
        CycleProbes cycles = new CycleProbes(diagnostics.identity().runId(), roster, follower);
        connected = new Connected(
                follower,
                loads.displaced(),
                new ReplicationInfo(
                        env.settings(), env.clock(), lineage, roster, follower, failover, this::producesStream),
                new SetReplication(
                        env.clock(),
                        writePath.stream(),
                        lineage,
                        roster,
                        follower,
                        this::becomeReplica,
                        this::backlogReport,
                        loads.displaced()::list),
                failover,
                cycles,
                new ReplicaReports(env.log(), ports.membership(), roster, follower, cycles));
    }

    /// Sends what would otherwise wait for the whole save. See also [Backlog#yieldToSave].
    public void beforeBlockingSave() {
        flushStream();
        backlog.yieldToSave();
    }

    /// A task for members only: see [ForkRecorder].
    public EventLoopTask forkRecorder() {
        return forks;
    }

    public BacklogReport backlogReport() {
        return info().backlogReport();
    }

    public boolean isFullSyncRunning() {
        return roster.isFullSyncRunning();
    }

    @Override
    public long maxLagBytes() {
        return backlog.maxLagBytes();
    }

    public LinkReport link() {
        return LinkReport.of(follower(), env.clock().nanos());
    }

    /// The interface through which the failover logic controls replication.
    public MemberReplication memberReplication() {
        return connected().memberReplication();
    }

    /// Returns the components needed to import data by replicating from an external Redis server.
    public SourcePorts forSource(SourcePorts.Network network) {
        return new SourcePorts(
                Objects.requireNonNull(engine).applier(),
                lineage,
                this::detachReaders,
                this::followsSourceBy,
                ports.loads(),
                network);
    }

    private void followsSourceBy(Optional<UpstreamFollower> link) {
        sourceLink = link;
        info().showSource(link);
    }

    /// Stops everything that depends on the old data, before a full sync replaces it: the AOF, sub-replicas,
    /// undelivered Pub/Sub messages and running saves.
    private void detachReaders() {
        writePath.aofBuffer().file().dataIsReplaced();
        roster.dropAll();
        writePath.replyGate().dropAnnouncements();
        ports.membership().upstreamCommitted(0);
        verify.cancel("a full sync replaced its data");
        EngineWiring present = engine;
        if (present != null) {
            present.snapshots().dataIsReplaced();
        }
    }

    private Connected connected() {
        Connected present = connected;
        if (present == null) {
            throw new IllegalStateException("connect() has not been called");
        }
        return present;
    }

    private UpstreamFollower follower() {
        return connected().follower();
    }

    private ReplicationInfo info() {
        return connected().info();
    }

    // ---- Setting up replication at startup

    /// Returns a listener that restores the replication position from the RDB loaded at startup.
    public SnapshotLoad.Listener restoring() {
        return new SnapshotLoad.Listener() {
            @Override
            public void began(RdbMetadata facts) {
                facts.position().ifPresent(position -> lineage.loaded(position, startsAsMaster()));
            }

            @Override
            public void expired(int database, byte[] key) {
                // Replicas still have the key, so propagate a DEL as if it had just expired.
                writePath.propagation().gather(database, Ascii.bytes("DEL"), key);
                writePath.propagation().commit(true);
            }
        };
    }

    /// Whether this node starts as a master. A replica set member never does: it waits to be assigned a role.
    private boolean startsAsMaster() {
        return !ports.membership().isMember()
                && env.settings().get(Directives.REPLICA_OF).isNone();
    }

    /// Called once the data is loaded. A standalone node then connects to its `replicaof` upstream.
    public void start() {
        if (ports.membership().isMember()) {
            lineage.createBacklogWithCurrentId();
            return;
        }
        UpstreamAddress upstream = env.settings().get(Directives.REPLICA_OF);
        if (!upstream.isNone()) {
            follower().follow(upstream.host(), upstream.port());
        }
    }

    // ---- Switching between the master and replica roles

    @Override
    public boolean isReplica() {
        Connected present = connected;
        return present != null && present.follower().isFollowing();
    }

    /// With `linearizable-reads`, clients trust the reads of a master, so having no upstream is not enough.
    @Override
    public boolean claimsMaster() {
        return writePath.readBarrier().isEnabled() ? ports.membership().hasMasterRole() : !isReplica();
    }

    @Override
    public boolean producesStream() {
        return !isReplica() && ports.membership().producesStream();
    }

    @Override
    public boolean follow(String host, int port) {
        UpstreamLink link = follower().link();
        if (isReplica() && link.host().equalsIgnoreCase(host) && link.port() == port) {
            return true;
        }
        becomeReplica();
        follower().follow(host, port);
        env.settings().set(Directives.REPLICA_OF, new UpstreamAddress(host, port));
        env.log().notice("REPLICAOF " + host + ":" + port + " enabled");
        return false;
    }

    private void becomeReplica() {
        if (isReplica()) {
            return;
        }
        lineage.demoted();
        EngineWiring present = engine;
        if (present != null) {
            present.roleChange()
                    .endWaits("UNBLOCKED force unblock from blocking operation,"
                            + " instance state changed (master -> replica?)");
        }
    }

    @Override
    public void promote() {
        if (!isReplica()) {
            return;
        }
        follower().unfollow();
        dataset.state().allowOverwritingFiles();
        lineage.promoted();
        roster.dropAll();
        roster.emptySince(env.clock().nanos());
        env.settings().set(Directives.REPLICA_OF, UpstreamAddress.NONE);
        env.log().notice("MASTER MODE enabled");
    }

    // ---- Serving replication commands, such as PSYNC, REPLCONF and ROLE

    @Override
    public void sync(Invocation in) {
        if (in.count() == FAILOVER_ARGUMENTS && in.is(3, "failover")) {
            connected().failover().takeOver(in);
        }
        if (isFailingOver()) {
            throw new ErrorReply("NOMASTERLINK Can't SYNC while failing over");
        }
        if (isReplica() && !follower().link().isConnected()) {
            throw new ErrorReply("NOMASTERLINK Can't SYNC while not connected with my master");
        }
        // As in Redis, a CONFIG SET that has just shortened the backlog applies to this request.
        sizing.tick(snapshots.unlinkedBytes(), in.nowNanos());
        requests.sync(in);
    }

    /// See [ReplicaSnapshots#prepareCut].
    public boolean prepareCut(Client client, long nowNanos) {
        return snapshots.prepareCut(client, nowNanos);
    }

    @Override
    public void failover(Invocation in) {
        connected().failover().run(in);
    }

    @Override
    public boolean isFailingOver() {
        return connected().failover().isUnderWay();
    }

    @Override
    public void verify(Invocation in) {
        verify.run(in);
    }

    /// See [VerifyCommand#onRecord].
    public void onUpstreamRecord(BiConsumer<String, String> listener) {
        verify.onRecord(listener);
    }

    @Override
    public void replconf(Invocation in) {
        if (in.client().isUpstream()) {
            // The only REPLCONF that a master sends is GETACK. Our masters add extra arguments to it to replicate
            // loaded scripts and `notify-keyspace-events`, so apply those.
            dataset.runtimeState().applyRecord(in);
            verify.applyRecord(in);
            if (in.count() > 1 && in.is(1, "getack")) {
                sourceLink.orElse(follower()).ackWanted();
            }
            return;
        }
        ReplconfHandler.handle(in, roster.peer(in.client()), connected().reports());
    }

    /// Schedules an acknowledgement to the upstream.
    public void ackWanted() {
        follower().ackWanted();
    }

    @Override
    public void recordKeepalive(Client replica) {
        roster.resetTimeout(replica);
    }

    @Override
    public void role(RespWriter reply) {
        info().role(reply);
    }

    @Override
    public long offset() {
        return lineage.offset();
    }

    public String replicationId() {
        return lineage.history().id().hex();
    }

    @Override
    public int replicasAt(long offset) {
        return roster.holding(offset);
    }

    @Override
    public int replicasSyncedTo(long offset) {
        return roster.syncedTo(offset);
    }

    @Override
    public void requestAcks() {
        cron.wantAcks();
    }

    @Override
    public void replicate(byte[]... arguments) {
        cron.append(arguments);
    }

    @Override
    public void changeId() {
        env.log().warning("Replication id changed on request: replicas that reconnect will need a full sync");
        lineage.renew();
    }

    @Override
    public void forceFullSync() {
        writePath.propagation().reportUnreplicatedWrite();
        writePath.aofBuffer().file().dataIsReplaced();
        dataset.runtimeState().forkRecord().breakStream(lineage);
        roster.dropAll();
    }

    // ---- Reporting replication health: stale data and too few replicas

    /// Whether this replica's link is down and `replica-serve-stale-data` is off.
    public boolean hidesStaleData() {
        return isReplica()
                && !follower().link().isConnected()
                && !env.settings().isOn(Directives.REPLICA_SERVE_STALE_DATA);
    }

    /// `min-replicas-to-write` is not met.
    public boolean lacksGoodReplicas() {
        return roster.lacksGood();
    }

    @Override
    public List<ShutdownParticipants.Replica> attached() {
        long now = env.clock().nanos();
        return roster.replicas().stream()
                .map(peer -> new ShutdownParticipants.Replica(
                        peer.name(),
                        peer.attachedSession().ackedOffset(),
                        peer.attachedSession().lagSeconds(now),
                        peer.attachedSession().infoState()))
                .toList();
    }

    // ---- Supplying replication metadata for snapshots

    @Override
    public Optional<ReplicationPosition> position() {
        return lineage.position();
    }

    @Override
    public Optional<String> marker() {
        return ports.membership().markerText();
    }

    // ---- Running replication from the event loop, and reporting INFO fields

    @Override
    public void tick(long nowNanos) {
        sizing.tick(snapshots.unlinkedBytes(), nowNanos);
        follower().tick(nowNanos);
        connected().displaced().tick(nowNanos);
        cron.ping(nowNanos);
        requests.tick(nowNanos);
        roster.tick(nowNanos);
        cron.endUnusedBacklog(nowNanos);
    }

    @Override
    public void endOfIteration(long nowNanos) {
        connected().failover().endOfIteration(nowNanos);
        follower().endOfIteration(nowNanos);
        connected().cycles().endOfIteration();
        long commitOffset = ports.membership().announceableOffset();
        snapshots.serve(commitOffset, nowNanos);
        cron.askForAcks();
        // A replica forwards at once: its upstream has batched the stream, and may be waiting for a relayed ack.
        boolean isMaster = producesStream();
        roster.pump(
                commitOffset,
                isMaster ? SendPacer.endOfIteration(writePath.replyGate().heldReplies()) : Occasion.URGENT,
                nowNanos);
        backlog.spill(nowNanos);
        roster.limitWrites(isMaster ? commitOffset : CommitNotice.UNTRACKED, nowNanos);
        follower().requestCommit(awaitedOffset());
    }

    /// The offset that a quorum must reach before this node and its replicas can send all their delayed Pub/Sub
    /// messages.
    private long awaitedOffset() {
        return Math.max(writePath.replyGate().awaitedOffset(), roster.awaitedOffset());
    }

    /// While a long script runs, keeps sending earlier writes to the replicas, so that they reach a quorum and
    /// survive a failover.
    @Override
    public void duringScript(long nowNanos) {
        roster.pump(ports.membership().announceableOffset(), Occasion.URGENT, nowNanos);
    }

    @Override
    public void flushStream() {
        boolean _ = offerStream(Occasion.URGENT, env.clock().nanos());
    }

    @Override
    public boolean offerStream(Occasion occasion, long nowNanos) {
        boolean hasWork = roster.hasWorkFor(occasion, nowNanos);
        if (hasWork) {
            roster.pump(ports.membership().announceableOffset(), occasion, nowNanos);
        }
        return hasWork;
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        if (follower().hasToRequestCommit(awaitedOffset())) {
            return 0;
        }
        return Math.min(
                Math.min(follower().nanosUntilNextRun(nowNanos), roster.nanosUntilNextRun(nowNanos)),
                connected().failover().nanosUntilNextRun(nowNanos));
    }

    @Override
    public void onClientDisconnected(Client client) {
        roster.clientGone(client);
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("replication")) {
            info().describe(lines);
            dataset.runtimeState().forkRecord().forks().ifPresent(known -> lines.add("repl_forks", known.text()));
        } else if (section.equals("stats")) {
            info().describeBacklog(lines);
        }
    }
}
