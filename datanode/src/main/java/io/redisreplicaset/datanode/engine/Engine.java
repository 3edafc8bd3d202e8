package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.NodeControl;
import io.redisreplicaset.datanode.command.ScriptControl;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.SnapshotControl;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.clients.BlockedClients;
import io.redisreplicaset.datanode.engine.clients.ClientHandoff;
import io.redisreplicaset.datanode.engine.clients.ConnectionLimit;
import io.redisreplicaset.datanode.engine.clients.IdleClients;
import io.redisreplicaset.datanode.engine.clients.IsolatedClients;
import io.redisreplicaset.datanode.engine.clients.LostSlotClients;
import io.redisreplicaset.datanode.engine.clients.ParkedClients;
import io.redisreplicaset.datanode.engine.clients.UnblockedClients;
import io.redisreplicaset.datanode.engine.dispatch.Admission;
import io.redisreplicaset.datanode.engine.dispatch.CommandTimeLimit;
import io.redisreplicaset.datanode.engine.dispatch.Dispatcher;
import io.redisreplicaset.datanode.engine.dispatch.Monitors;
import io.redisreplicaset.datanode.engine.dispatch.PipelinePrefetcher;
import io.redisreplicaset.datanode.engine.dispatch.ReplicaStrayReply;
import io.redisreplicaset.datanode.engine.dispatch.ScriptWatch;
import io.redisreplicaset.datanode.engine.dispatch.ScriptYield;
import io.redisreplicaset.datanode.engine.dispatch.Scripts;
import io.redisreplicaset.datanode.engine.expiry.ActiveExpireCycle;
import io.redisreplicaset.datanode.engine.expiry.Eviction;
import io.redisreplicaset.datanode.engine.expiry.Expiry;
import io.redisreplicaset.datanode.engine.expiry.MemoryReclaimer;
import io.redisreplicaset.datanode.engine.expiry.ServerDeletions;
import io.redisreplicaset.datanode.engine.info.ClientsInfoSection;
import io.redisreplicaset.datanode.engine.info.EventLoopTimer;
import io.redisreplicaset.datanode.engine.info.InfoReport;
import io.redisreplicaset.datanode.engine.limits.ClientEviction;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryPressure;
import io.redisreplicaset.datanode.engine.limits.OutputBufferBudget;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.ScriptMember;
import io.redisreplicaset.datanode.engine.port.UnappliedCommand;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The engine's entry point for new connections, their requests, and the end of each event-loop iteration.
///
/// Main thread only.
public final class Engine {
    public static final String SCRIPT_HOLDS_UPSTREAM = "a script is running";

    /// While a pipeline runs, its replies are flushed whenever they exceed this size, so that they do not pile up
    /// in memory.
    private static final int MAX_GATHERED_BYTES = 1024 * 1024;

    private final Environment env;
    private final Diagnostics diagnostics;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final ClientState clientState;
    private final EnginePorts ports;
    private final ActiveExpireCycle sweeps;
    private final Eviction eviction;
    private final ClientEviction clientEviction;
    private final PauseGate pause = new PauseGate();
    private final ConnectionLimit limit;
    private final Monitors monitors;
    private final ServerContext node;
    private final Dispatcher dispatcher;
    private final ScriptYield scriptYield;
    private final Scripts scripts;
    private RespWriter replies;
    private Runnable connections = () -> {};
    private final UnblockedClients unblocked = new UnblockedClients();
    private final ParkedClients parked;
    private final BlockedClients blocked;
    private final ClientHandoff clientHandoff;
    private final IsolatedClients isolated;
    private final LostSlotClients lostSlotClients;
    private final InfoReport info;
    private final EngineControl control;
    private final MemoryReclaimer reclaimer;
    private final EventLoopTimer iterationTimer;
    private final PipelinePrefetcher prefetch;
    private boolean appliesUpstream;
    private boolean appliedUpstreamInIteration;
    private long nextTickNanos;
    private boolean wantsSample;

    /// @param serverClient a placeholder client that represents the server itself
    public Engine(EngineCore core, CommandTable commands, EnginePorts ports, Client serverClient) {
        this.env = core.env();
        this.diagnostics = core.diagnostics();
        this.writePath = core.writePath();
        this.memoryLimits = core.memoryLimits();
        this.clientState = core.clientState();
        this.replies = newReplies();
        this.ports = ports;
        this.reclaimer = new MemoryReclaimer(
                env.clock(), diagnostics.stats(), core.dataset().keyspace(), memoryLimits.use());
        this.prefetch = new PipelinePrefetcher(core.dataset().keyspace(), commands);
        this.iterationTimer = new EventLoopTimer(env.clock(), diagnostics.stats());
        this.limit = new ConnectionLimit(
                env.settings(),
                env.clock(),
                diagnostics.stats(),
                clientState,
                ports.membership().isMember());
        this.monitors = new Monitors(clientState.clients());
        // Expiry and eviction stop while writes are paused. Their deletions would be replicated, and the replication
        // offset must not advance during a pause.
        BooleanSupplier deletionsSuspended = () -> !ports.replication().producesStream()
                || writePath.aofBuffer().isReplaying()
                || pause.isPaused(env.clock().unixMillis())
                || ports.state().gate().isClosed(env.clock().nanos());
        BooleanSupplier sweepsAsReplica = () -> ports.replication().isReplica()
                && !writePath.aofBuffer().isReplaying()
                && !pause.isPaused(env.clock().unixMillis());

        core.dataset().runtimeState().streamIsHeldWhile(deletionsSuspended);
        writePath
                .readBarrier()
                .suspendWhile(() ->
                        ports.replication().isReplica() || ports.state().gate().relaysSource());
        ServerDeletions deletions = new ServerDeletions(env.settings(), writePath, memoryLimits, clientState);
        Expiry expiry = new Expiry(
                env,
                diagnostics.stats(),
                core.dataset().keyspace(),
                writePath,
                memoryLimits.use(),
                clientState.events(),
                deletions,
                deletionsSuspended,
                sweepsAsReplica);
        this.sweeps = new ActiveExpireCycle(env.clock(), diagnostics.stats(), diagnostics.latency(), expiry);
        this.eviction = new Eviction(
                env, diagnostics, core.dataset(), writePath, memoryLimits, deletions, deletionsSuspended, ports, pause);
        this.clientEviction =
                new ClientEviction(env, diagnostics.stats(), memoryLimits.use(), clientState.clients(), this::remove);
        memoryLimits
                .pressure()
                .connect(
                        clientEviction,
                        () -> appliesUpstream || core.dataset().loadProgress().isUnderWay());
        Admission admission = new Admission(
                ports.state(),
                core.dataset().loadProgress(),
                writePath,
                memoryLimits,
                clientState.access(),
                core.cluster(),
                eviction::evictIfNeeded);
        this.node = new EngineServerContext(core, commands, ports, this::control, this::scripts);
        CommandTimeLimit timeLimit =
                new CommandTimeLimit(env, diagnostics.busy(), ports.membership().isMember());
        this.dispatcher = new Dispatcher(
                env.clock(),
                writePath,
                memoryLimits,
                node,
                expiry,
                admission,
                pause,
                monitors,
                timeLimit,
                serverClient);
        this.scriptYield = dispatcher.scriptYield();
        this.parked = new ParkedClients(
                diagnostics.stats(),
                writePath.replyGate(),
                ports.process(),
                new ServiceOfParked(),
                unblocked,
                dispatcher.holdRules(),
                core.cluster());
        this.blocked = new BlockedClients(
                diagnostics.stats(),
                core.dataset().keyspace(),
                writePath,
                memoryLimits,
                clientState,
                dispatcher,
                parked,
                unblocked);
        this.clientHandoff = new ClientHandoff(env.clock(), env.log(), writePath, clientState, node);
        this.lostSlotClients = new LostSlotClients(node, blocked);
        this.isolated = new IsolatedClients(writePath.replyGate(), clientState.clients(), ports.state(), blocked);
        ScriptMember member = ports.state().gate().scriptMember().orElse(null);
        ScriptWatch watch = new ScriptWatch(
                env,
                diagnostics.stats(),
                diagnostics.busy(),
                scriptYield,
                ports.process(),
                member,
                this::yieldFromScript);
        this.scripts = new Scripts(
                env,
                diagnostics,
                core.dataset().functions(),
                writePath.propagation(),
                memoryLimits,
                clientState,
                admission,
                dispatcher,
                ports.process(),
                watch);
        this.info = new InfoReport(
                env,
                diagnostics,
                core.dataset().keyspace(),
                writePath,
                memoryLimits.use(),
                clientState,
                commands,
                Stream.concat(
                                ports.info().stream(),
                                Stream.of(scripts, expiry, new ClientsInfoSection(env, clientState, pause)))
                        .toList());
        this.control = new EngineControl(
                env,
                core.dataset(),
                writePath.aofBuffer(),
                memoryLimits.use(),
                ports.process(),
                dispatcher,
                pause,
                blocked,
                expiry,
                info);
        this.nextTickNanos = env.clock().nanos();
    }

    private ScriptControl scripts() {
        return scripts;
    }

    /// See [Scripts#warmUp].
    public byte[] warmUpScripts() {
        return scripts.warmUp();
    }

    private RespWriter newReplies() {
        RespWriter writer = memoryLimits.newReplies(16 * 1024);
        writer.shareLargeValues();
        return writer;
    }

    /// Sets the callback that serves other clients during a long script.
    ///
    /// @param serving handles network I/O for other clients. It is called periodically while a long script runs
    public void onScriptYield(Runnable serving) {
        connections = serving;
    }

    private void yieldFromScript() {
        RespWriter ofTheScript = replies;
        replies = newReplies();
        scriptYield.holdClients(!scripts.refusesClients());
        scriptYield.serve(() -> {
            if (ports.membership().isMember()) {
                serveSetDuringScript();
            }
            connections.run();
        });
        replies = ofTheScript;
    }

    /// Handles heartbeats, replication and the operator's requests while a long script runs. This is the part of
    /// [#endOfIteration] that does not access any keys.
    private void serveSetDuringScript() {
        long now = env.clock().nanos();
        diagnostics.busy().markResponsive(now);
        writePath.readBarrier().appendIfDue();
        for (EventLoopTask part : ports.tasks()) {
            part.duringScript(now);
        }
        parked.serveDuringScript(scripts.refusesClients());
        unblocked.resumeAll();
    }

    private void beginWork(boolean appliesStream) {
        if (iterationTimer.begin()) {
            diagnostics.busy().begin(iterationTimer.beganNanos());
        }
        diagnostics.busy().appliesStream(appliesStream);
    }

    /// Registers an accepted connection.
    ///
    /// @return the new client, or null if `maxclients` is reached: the connection then gets an error and is closed
    public @Nullable Client connected(Connection connection) {
        diagnostics.stats().connectionsReceived++;
        if (!limit.tryFreeSlot()) {
            limit.refuse(connection);
            return null;
        }
        Client client = new Client(
                clientState.clients().newId(), connection, env.clock().unixMillis());
        clientState.access().assignDefaultUser(client);
        client.pushes().deliversThrough(writePath.replyGate()::deliver, dispatcher.failures()::closeForOutputLimit);
        client.pushes().announcesThrough(writePath.replyGate()::announce);
        limit.connecting(client);
        clientState.clients().add(client);
        ports.tasks().forEach(part -> part.onClientConnected(client));
        return client;
    }

    /// Frees a client's subscriptions, watched keys and other state after its connection has closed.
    public void disconnected(Client client) {
        clientState.clients().remove(client);
        memoryLimits.use().recount(client, true);
        limit.onDisconnect(client);
        node.pubSubOf(client).unsubscribeAll(client);
        clientState.watches().unwatchAll(client);
        clientState.invalidations().stop(client);
        writePath.replyGate().forget(client);
        parked.remove(client);
        blocked.remove(client);
        unblocked.remove(client);
        if (client.isMonitor()) {
            monitors.recount();
        }
        ports.tasks().forEach(part -> part.onClientDisconnected(client));
        client.unblock();
        client.endRetry();
        client.transaction(null);
    }

    private void remove(Client client) {
        client.connection().close();
        disconnected(client);
    }

    /// Updates the client's memory accounting after a read or write changed its buffers.
    public void recount(Client client) {
        memoryLimits.use().recount(client, false);
    }

    /// Prepares to run a batch of requests that arrived together from one client, such as a pipeline.
    public void beginBurst(Client client) {
        beginWork(false);
        if (client.isControl()) {
            // A switchover waits for the offset that the operator is given, so that must cover all held replies.
            writePath.readBarrier().appendIfDue();
        }
        dispatcher.beginBurst();
        dispatcher.maxOutput(
                client.outputLimit(env.settings().get(Directives.OUTPUT_LIMITS)).hardBytes());
        replies.clear();
        replies.protocol(client.protocol());
        client.pushes().running(replies);
        client.interacted(dispatcher.nowMillis());
    }

    public PipelinePrefetcher prefetcher() {
        return prefetch;
    }

    /// Runs one request.
    ///
    /// @return whether the client's next request may run; false if the client is now blocked, postponed or closing
    public boolean run(Client client, Request request) {
        if (request.count() == 0 && client.isReplica()) {
            ports.replication().recordKeepalive(client);
            return true;
        }
        if (limit.refuses(client, request)) {
            replies.error(ConnectionLimit.REFUSAL);
            client.closeAfterReply();
            return false;
        }
        boolean wasMonitor = client.isMonitor();
        dispatcher.run(client, request, replies);
        if (client.isMonitor() != wasMonitor) {
            monitors.recount();
        }
        if (BlockedClients.isBlocked(client)) {
            blocked.add(client);
            return false;
        }
        if (client.isBlocked()) {
            parked.add(client);
            return false;
        }
        if (!scriptYield.isActive()) {
            blocked.serve();
        }
        if (replies.totalBytes() > MAX_GATHERED_BYTES && !client.isReplica()) {
            passReplies(client);
        }
        return !client.isClosing();
    }

    private void passReplies(Client client) {
        diagnostics.stats().netOutputBytes += replies.totalBytes();
        writePath
                .replyGate()
                .pass(
                        client,
                        replies,
                        dispatcher.touchedData(),
                        writePath.readBarrier().register(dispatcher.touchedData()),
                        dispatcher.burstNanos());
        replies.clear();
    }

    /// Finishes a client's batch of requests and sends the replies. They may first have to wait until enough
    /// replicas have acknowledged the writes.
    public void endBurst(Client client) {
        client.pushes().stopped();
        client.interacted(dispatcher.nowMillis());
        if (client.isReplica() && replies.length() > 0) {
            ReplicaStrayReply.drop(env.log(), client, replies);
            return;
        }
        passReplies(client);
        stampAnnouncements();
        writePath.replyGate().closeAfterReplies(client);
    }

    private final class ServiceOfParked implements ParkedClients.Service {
        @Override
        public void run(Client client, Request request) {
            beginBurst(client);
            boolean _ = Engine.this.run(client, request);
            endBurst(client);
        }

        @Override
        public void answer(Client client, Consumer<RespWriter> answer) {
            beginBurst(client);
            dispatcher.resumeCommandOf(client);
            dispatcher.answer(client, replies, answer);
            endBurst(client);
        }
    }

    /// Replies to malformed input with a protocol error, and disconnects the client.
    public void protocolError(Client client, String reason) {
        env.log()
                .verbose("Protocol error (" + reason + ") from client: id=" + client.id() + " addr="
                        + client.connection().remoteAddress());
        replies.error("ERR Protocol error: " + reason);
        client.closeAfterReply();
    }

    public OutputBufferBudget outputBudget() {
        return memoryLimits.outputBudget();
    }

    public WriteThrottle writeThrottle() {
        return memoryLimits.writeThrottle();
    }

    public MemoryPressure pressure() {
        return memoryLimits.pressure();
    }

    /// Returns why this replica cannot apply replicated commands right now, such as a running script. Empty if it can.
    public String upstreamHoldReason() {
        if (scriptYield.isActive()) {
            return SCRIPT_HOLDS_UPSTREAM;
        }
        if (writePath.aofBuffer().holdsUpstream()) {
            return "the disk is behind with the append-only file";
        }
        if (writePath.backPressure().isAtLimit()) {
            return "a replica of this node is catching up";
        }
        boolean isAwaited = env.settings().needsQuorum();
        if (writeThrottle().holdsStream(isAwaited, env.clock().nanos())) {
            return "a snapshot needs the memory that further writes would take";
        }
        return pause.isPausedByClient(env.clock().unixMillis()) ? "CLIENT PAUSE" : "";
    }

    /// See [Eviction#evictIfNeeded].
    public boolean evictIfNeeded() {
        return eviction.evictIfNeeded();
    }

    public boolean isInScript() {
        return scriptYield.isActive();
    }

    /// Prepares this replica to apply a batch of replicated commands that arrived together.
    public void beginUpstreamBurst() {
        appliedUpstreamInIteration = true;
        beginWork(true);
        dispatcher.beginBurst();
    }

    /// Runs one replicated command on this replica, and discards its reply.
    ///
    /// @return null on success, otherwise the failure. If several commands inside a transaction or script fail, it
    ///     is the most severe one
    @Nullable
    public UnappliedCommand runFromUpstream(Client upstream, Request request, RespWriter discarded) {
        appliesUpstream = true;
        dispatcher.run(upstream, request, discarded);
        appliesUpstream = false;
        blocked.serve();
        return dispatcher.failures().takeUnapplied();
    }

    /// Called when this node becomes a replica. Clients blocked in WAIT or in a command such as BLPOP get `error`
    /// and are disconnected.
    public void endWaits(String error) {
        disconnectParked(BlockReason.ForAcks.class, error);
        blocked.disconnectAll(error);
    }

    /// Runs the background work, such as expiry, eviction and timeouts, at the end of each event-loop iteration.
    /// All ready connections have been served by then.
    public void endOfIteration() {
        beginWork(false);
        dispatcher.betweenIterations(true);
        long now = env.clock().nanos();

        diagnostics.busy().markResponsive(now);
        stampAnnouncements();
        if (now - nextTickNanos >= 0) {
            nextTickNanos = now + 1_000_000_000L / env.settings().getLong(Directives.HZ);
            tick(now);
            diagnostics.stats().eventLoop().tickNanos += env.clock().nanos() - now;
        } else if (sweeps.untilNextNanos(now) == 0) {
            sweeps.sweep(now);
        }
        if (wantsToEvict()) {
            eviction.evictIfNeeded();
        }
        writePath.readBarrier().appendIfDue();
        for (EventLoopTask part : ports.tasks()) {
            part.endOfIteration(now);
        }
        lostSlotClients.release();
        blocked.serve();
        blocked.expire(now);
        parked.serve(now);
        unblocked.resumeAll();
        clientState.invalidations().endOfIteration();
        stampAnnouncements();
        appliedUpstreamInIteration = false;
        writePath.replyGate().expire(now);
        memoryLimits.pressure().poll(now);
        reclaimer.endOfIteration();
        writeThrottle().resumeUploads(env.clock());
        dispatcher.betweenIterations(false);
    }

    /// Tags new push messages, such as keyspace notifications, with the current replication offset. They are sent
    /// once enough replicas have acknowledged that offset.
    ///
    /// This is skipped during a script, because the offset does not include the script's writes yet. Messages
    /// published directly on a replica reveal no write, so they get offset 0 and do not wait.
    private void stampAnnouncements() {
        if (writePath.replyGate().hasUnstamped() && !scriptYield.isActive()) {
            boolean isLocal = ports.replication().isReplica() && !appliedUpstreamInIteration;
            writePath
                    .replyGate()
                    .stamp(
                            isLocal ? 0 : writePath.stream().offset(),
                            env.clock().nanos());
        }
    }

    /// Checks the clients' memory usage after output has been flushed to the sockets. At this point, only output
    /// that clients have not read yet is still buffered.
    public void outputIsSent() {
        if (wantsSample) {
            memoryLimits.use().sample();
        }
        clientEviction.keepWithinLimit(wantsSample);
        wantsSample = false;
        diagnostics.stats().busyMillis += diagnostics.busy().end(iterationTimer.end());
    }

    private void tick(long nowNanos) {
        if (control.pausesTicks()) {
            sweeps.cancelExtraCycles();
            return;
        }
        info.sample(nowNanos);
        wantsSample = true;
        eviction.evictIfNeeded();
        reclaimer.tick(nowNanos);
        sweeps.sweep(nowNanos);
        for (EventLoopTask part : ports.tasks()) {
            part.tick(nowNanos);
        }
        clientState.clients().all().stream()
                .filter(client -> client.connection().pendingBytes() > 0 || client.heldBytes() > 0)
                .toList()
                .forEach(client -> client.connection().enforceOutputLimit());
        IdleClients.close(env, clientState.clients());
        isolated.tick(nowNanos);
        limit.refuseSilent();
    }

    private boolean wantsToEvict() {
        return eviction.hasPendingWork() && !control.pausesTicks();
    }

    /// How many nanoseconds the event loop may wait for network I/O before a timer or background task is due.
    public long maySleepNanos() {
        long now = env.clock().nanos();
        boolean hasWork = parked.hasReadyClients()
                || wantsToEvict()
                || writePath.readBarrier().isDue();
        long nanos = hasWork ? 0 : Math.max(0, nextTickNanos - now);
        nanos = Math.min(nanos, reclaimer.untilNextNanos(now));
        nanos = Math.min(nanos, sweeps.untilNextNanos(now));
        nanos = Math.min(nanos, blocked.nextEndNanos(now));
        for (EventLoopTask part : ports.tasks()) {
            nanos = Math.min(nanos, part.nanosUntilNextRun(now));
        }
        return nanos;
    }

    /// Whether the next event may be one that a write's reply waits for: an acknowledgement or an fsync on a master,
    /// the replication stream or a proxied reply on a replica.
    public boolean isOnCommitPath() {
        return writePath.replyGate().heldReplies() > 0 || ports.replication().isReplica();
    }

    /// Disconnects all application clients. Internal connections, such as the operator's, stay open.
    ///
    /// A client whose command has not run yet gets `error`. A reply that still waits for acknowledgements is
    /// dropped, because it is unknown whether its write will survive.
    public void dropClients(String error) {
        disconnectParked(BlockReason.Postponed.class, error);
        writePath.replyGate().dropAll();
        for (Client client : List.copyOf(clientState.clients().all())) {
            if (client.isOrdinary() && !client.isClosing()) {
                client.connection().close();
            }
        }
    }

    /// Moves client connections to the new master where possible, so that the clients need not reconnect. Does
    /// nothing while a script is running.
    public void handOffClients() {
        if (!isInScript()) {
            clientHandoff.handOffAll();
        }
    }

    /// Takes over a client from the old master during a planned change of master. `state` is the client's
    /// serialized session; see [ClientHandoff#receive].
    public void receive(Client client, byte[] state) {
        clientHandoff.receive(client, state);
    }

    /// Pauses client writes for the reason `why` if `wanted` is true. Otherwise ends the pause for that reason.
    public void holdWrites(WritePauseReason why, boolean wanted) {
        pause.holdWrites(why, wanted);
    }

    public NodeControl control() {
        return control;
    }

    public String info(List<String> sections) {
        return info.render(sections);
    }

    public void log(String line) {
        control.log(line);
    }

    public Settings settings() {
        return env.settings();
    }

    public ClientRegistry clients() {
        return clientState.clients();
    }

    public NodeStats stats() {
        return diagnostics.stats();
    }

    public AccessControl access() {
        return clientState.access();
    }

    public SnapshotControl snapshots() {
        return ports.snapshots();
    }

    private void disconnectParked(Class<? extends BlockReason> reason, String error) {
        for (Client client : List.copyOf(clientState.clients().all())) {
            if (reason.isInstance(client.blockReason())) {
                parked.disconnectWithError(client, error);
            }
        }
    }
}
