package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.ClientService;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.ScriptMember;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.TimeRecords;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.replication.MemberReplication;
import io.redisreplicaset.datanode.engine.shutdown.ShutdownParticipants;
import io.redisreplicaset.datanode.engine.snapshot.Saves;
import io.redisreplicaset.datanode.engine.source.Importer;
import io.redisreplicaset.datanode.engine.source.SourceCommand;
import io.redisreplicaset.datanode.engine.source.SourcePorts;
import io.redisreplicaset.datanode.engine.source.SourceReport;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.CpuState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.LoadedHistory;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import io.redisreplicaset.datanode.persistence.disk.DiskWorker;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.value.ExtendedType;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Makes this node part of a replica set. The rest of the server calls it to check whether reads and writes are
/// allowed, from the event loop, and at shutdown.
///
/// ```
///   operator commands, heartbeats,  ->  NodeMembership   ->  actions on the disk, replication,
///   replication events, time            (state machine)      clients and status subscribers
/// ```
public final class ReplicaSetMember implements DataGate, EventLoopTask, InfoSource, ShutdownParticipants.Member {
    /// The parts of the server that the replica set logic depends on.
    public record Ports(
            MemberDisk disk,
            MemberReplication replication,
            Heartbeats heartbeats,
            NextMaster nextMaster,
            ClientService clients,
            Saves saves) {}

    /// The storage for this node's election state, and the threads that use that storage.
    ///
    /// @param worker a disk thread used only for `store`
    /// @param mainThread runs a task on the main thread and wakes the event loop
    public record MemberDisk(MetaStore store, DiskWorker worker, Executor mainThread) {}

    private static final String LOADING = "LOADING Redis is loading the dataset in memory";

    private final Environment env;
    private final Diagnostics diagnostics;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final ClientState clientState;
    private final MembershipConfig config;
    private final MemberMachine machine;
    private final MemberHistory history;
    private final MemberPeers peers;
    private final MemberBusy busy;
    private final BusyResponder responder;
    private final ReloadByRestart reload;
    private final ReplicasetCommand command;

    // The text from which `storedEpoch` was last parsed. Cached to avoid parsing on every fsync.
    private String storedMarker = "";
    private long storedEpoch;

    public ReplicaSetMember(EngineCore core, MembershipConfig config, InternalPassword password) {
        this.env = core.env();
        this.diagnostics = core.diagnostics();
        this.dataset = core.dataset();
        this.writePath = core.writePath();
        this.memoryLimits = core.memoryLimits();
        this.clientState = core.clientState();
        this.config = config;
        machine = new MemberMachine(
                env, diagnostics, dataset, writePath, memoryLimits.use(), clientState.pubSub(), config);
        CpuState cpu = diagnostics.cpu();
        BooleanSupplier mayDelayAcks = () -> !config.holdsReplies()
                && !cpu.report().limit().isNone()
                && env.settings().isOn(Directives.CPU_BUDGET);
        history = new MemberHistory(env.clock(), env.log(), dataset, password, machine, mayDelayAcks);
        busy = new MemberBusy(env.settings(), diagnostics.busy(), writePath.replyGate(), machine);
        diagnostics.busy().onReturn(busy);
        responder = new BusyResponder(
                env.settings(), env.clock(), diagnostics.busy(), writePath.stream(), password, machine);
        var election =
                new MemberElection(env.settings(), diagnostics.busy(), clientState.pause(), dataset.state(), machine);
        peers = new MemberPeers(env.clock(), env.log(), machine, busy, election);
        reload = new ReloadByRestart(dataset.state(), config.detectionTimeoutNanos());
        command = new ReplicasetCommand(env.clock(), password, machine, reload);
        dataset.runtimeState().enable(this::replicatesRuntimeState);
        writePath.propagation().recordTimesWith(new TimeRecords(env.clock(), config.setId()));
    }

    /// Whether SCRIPT LOAD and changes of `notify-keyspace-events` are treated as replicated writes. This stays
    /// true on a master that is being replaced, so that it rejects them like any other write. The new master would
    /// not receive them.
    private boolean replicatesRuntimeState() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null
                && membership.isOrWasMaster()
                && membership.source().stage().flatMap(SourceStage::refusal).isEmpty();
    }

    /// Injects the dependencies that are created after this object.
    public void connect(Ports all) {
        machine.connect(all);
    }

    /// Injects the dependencies for replicating from an external source.
    public void connect(SourcePorts ports) {
        Importer importer = new Importer(
                env,
                diagnostics.stats(),
                dataset,
                writePath,
                memoryLimits.reservations(),
                clientState.clients(),
                ports,
                history);
        machine.connect(importer);
        command.connect(new SourceCommand(
                dataset,
                history,
                importer,
                command.password().orElseThrow(),
                machine.ports().clients()));
    }

    /// Keeps what the operator sends across restarts. Call it before [#boot].
    public void connect(SavedState saved) {
        machine.connect(saved);
    }

    public SavedState saved() {
        return machine.saved();
    }

    /// Turns on cluster mode.
    public void connect(ShardControl shard) {
        machine.connect(shard);
    }

    public ShardControl.Stats shardStats() {
        return machine.shard().map(ShardControl::stats).orElse(ShardControl.Stats.NONE);
    }

    /// The failover state; empty until the data is loaded.
    public Optional<NodeMembership> membership() {
        return Optional.ofNullable(machine.membershipIfLoaded());
    }

    /// Starts taking part in the replica set, once the data is loaded.
    ///
    /// @param meta the saved election state (`node.meta`); empty on a new disk
    /// @throws IllegalArgumentException the data directory belongs to another replica set or shard
    public void boot(Optional<NodeMeta> meta, LoadedHistory loaded) {
        NodeMembership.Boot boot = NodeMembership.boot(config, meta, env.newId(), loaded);
        Optional<String> wrongShard = dataset.runtimeState().slotRecord().mismatch();
        if (wrongShard.isPresent()) {
            throw new IllegalArgumentException(wrongShard.get());
        }
        machine.begin(boot);
        peers.restore(config.setId());
        env.log()
                .notice("Member of set " + config.setId() + " as " + config.name() + ", node id "
                        + boot.membership().nodeId() + ", "
                        + boot.membership().role().word());
    }

    /// Records that this node started from a restored backup. Until it first syncs or becomes master, it has no
    /// newer writes, so a full sync loses nothing.
    public void beganWithBackup() {
        history.beganWithBackup();
    }

    /// Adds a [RestoreCheck] of the loaded data to `REPLICASET STATUS`.
    public void checkRestore() {
        machine.checkRestore();
    }

    /// Whether the AOF has every write that this node has acknowledged ([NodeMembership#aofHoldsAllAcks]). While
    /// the data is still loading, it returns true if the node is configured to fsync before acknowledging.
    public boolean aofHoldsAllAcks() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? config.waitsForDisk() : membership.aofHoldsAllAcks();
    }

    /// Called once the AOF is fsynced up to the replication offset `offset`.
    ///
    /// @param marker the replication stream entry that names the master's epoch at that offset; empty if there is
    ///     none
    public void stored(String marker, long offset) {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership == null) {
            return;
        }
        if (!marker.equals(storedMarker)) {
            storedMarker = marker;
            storedEpoch = marker.isEmpty() ? 0 : HistoryMarker.parse(marker).epoch();
        }
        machine.applyEffects(membership.stored(storedEpoch, offset));
    }

    /// The interface through which replication checks the replica set's rules, such as which nodes may sync.
    public SetMembership history() {
        return history;
    }

    /// The listener for the heartbeat connections to peers.
    public Heartbeats.Listener peers() {
        return peers;
    }

    /// How long this data node has been busy or stalled.
    public Activity activity() {
        return machine.activity(env.clock().nanos());
    }

    /// Answers heartbeats and status requests on a background thread while the main thread is busy.
    public BusyResponder responder() {
        return responder;
    }

    /// The handler of the REPLICASET command.
    public MembershipControl control() {
        return command;
    }

    /// This node's role and election state in the replica set; empty until the data is loaded.
    public Optional<MembershipStatus> status() {
        return Optional.ofNullable(machine.membershipIfLoaded())
                .map(membership -> membership.status(env.clock().nanos()));
    }

    /// See [NodeMembership#hasReachedMajoritySince].
    public boolean hasReachedMajoritySince(long nanos) {
        return machine.membership().hasReachedMajoritySince(nanos);
    }

    /// Sets the handler of `REPLICASET CUT`, which only a shard has.
    public void connectCut(Consumer<Invocation> handler) {
        command.connectCut(handler);
    }

    /// The import status; empty unless this is the master of a replica set with an external source.
    public Optional<SourceReport> source() {
        return machine.source();
    }

    /// Where to route a client that asks for the master.
    public MasterRoute masterRoute() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null
                ? new MasterRoute.Nowhere()
                : membership.masterRoute(env.clock().nanos());
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("replicaset")) {
            status().ifPresent(status -> MemberStatus.describe(lines, status));
            LinkReport link = machine.ports().replication().link();
            lines.add("busy_ms", diagnostics.busy().busyMillis(env.clock().nanos()))
                    .add("busy_total_ms", diagnostics.stats().busyMillis)
                    .add("scripts_killed", diagnostics.stats().scriptsKilled)
                    .add("stalled_ms", link.stalledMillis())
                    .add("stall_reason", link.stallReason())
                    .add(
                            "common_types",
                            dataset.runtimeState().typesRecord().types().text());
            Optional.ofNullable(machine.importer()).ifPresent(importer -> importer.describe(lines));
        }
    }

    // ---- Deciding whether client reads and writes may run

    @Override
    public long writesOpenUntilNanos() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? Long.MIN_VALUE : membership.writesOpenUntilNanos();
    }

    @Override
    public WriteVerdict verdict(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? new WriteVerdict.Refuse(LOADING) : membership.writeVerdict(nowNanos);
    }

    @Override
    public WriteVerdict readVerdict(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? new WriteVerdict.Execute() : membership.readVerdict(nowNanos);
    }

    @Override
    public Optional<String> refusalOfLinearizableRead(boolean asksForMaster) {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership == null ? Optional.of(LOADING) : membership.refusalOfLinearizableRead(asksForMaster);
    }

    @Override
    public Optional<String> refusalOf(ExtendedType type, boolean isImport) {
        return isImport
                ? machine.types().refusalOfImport(type)
                : machine.types().refusalOfWrite(type);
    }

    /// The data types that this shard can take in a slot migration.
    public Capabilities importableTypes() {
        return machine.types().importable();
    }

    @Override
    public boolean hasReplicaRole() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null && membership.role() == Role.REPLICA;
    }

    @Override
    public boolean awaitsData() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null && membership.marker().isEmpty() && !dataset.holdsData();
    }

    @Override
    public boolean relaysSource() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null && membership.source().isRelaying();
    }

    @Override
    public Optional<ScriptMember> scriptMember() {
        return Optional.of(busy);
    }

    // ---- Handling timers and other event-loop callbacks

    @Override
    public void tick(long nowNanos) {
        dataset.runtimeState().tick();
        Importer importer = machine.importer();
        if (importer != null) {
            importer.tick(nowNanos);
        }
    }

    @Override
    public void endOfIteration(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership == null) {
            return;
        }
        if (nowNanos >= membership.nextDeadlineNanos()) {
            machine.applyEffects(membership.tick(nowNanos));
        }
        Importer importer = machine.importer();
        if (importer != null) {
            importer.endOfIteration(nowNanos);
        }
        machine.types().endOfIteration(membership, history);
        peers.findMaster(nowNanos);
        peers.endOfIteration(nowNanos);
        machine.endOfIteration(nowNanos);
        busy.endOfIteration(nowNanos);
    }

    @Override
    public void duringScript(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership == null) {
            return;
        }
        if (nowNanos >= membership.nextDeadlineNanos()) {
            machine.applyEffects(membership.tick(nowNanos));
        }
        peers.endOfIteration(nowNanos);
        busy.duringScript(nowNanos);
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership == null) {
            return Long.MAX_VALUE;
        }
        if (busy.hasPendingPush()) {
            return 0;
        }
        long next = Math.min(membership.nextDeadlineNanos(), peers.nextSuspicionNanos());
        long nanos = next == Long.MAX_VALUE ? next : Math.max(0, next - nowNanos);
        Importer importer = machine.importer();
        if (importer != null) {
            nanos = Math.min(nanos, importer.nanosUntilNextRun(nowNanos));
        }
        return Math.min(nanos, machine.disk().idleNanos(nowNanos));
    }

    @Override
    public void onClientDisconnected(Client client) {
        machine.watchers().remove(client);
    }

    // ---- Requesting, cancelling and completing a shutdown

    @Override
    public boolean isMember() {
        return true;
    }

    @Override
    public void requestShutdown() {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership != null) {
            machine.applyEffects(membership.requestShutdown());
        }
    }

    @Override
    public void cancelShutdown() {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership != null) {
            machine.applyEffects(membership.shutdownAborted());
        }
    }

    @Override
    public boolean needsSuccessor() {
        NodeMembership membership = machine.membershipIfLoaded();
        if (membership == null || membership.peerAddresses().isEmpty()) {
            return false;
        }
        // A master that is stepping down must not exit until it has saved and sent its vote. Without that vote, no new
        // master can be elected.
        boolean isPromising = membership.role() == Role.FENCED && machine.disk().isPending();
        return membership.needsSuccessor() || isPromising;
    }

    @Override
    public boolean mayGetSuccessor() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null && membership.mayGetSuccessor();
    }

    @Override
    public boolean mustRestart() {
        return reload.isDue(machine, env.clock().nanos());
    }

    @Override
    public void stop() {
        machine.stop();
    }
}
