package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.NodeControl;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.SnapshotControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.clients.BlockedClients;
import io.redisreplicaset.datanode.engine.clients.ClientHandoff;
import io.redisreplicaset.datanode.engine.clients.ConnectionLimit;
import io.redisreplicaset.datanode.engine.clients.IsolatedClients;
import io.redisreplicaset.datanode.engine.clients.LostSlotClients;
import io.redisreplicaset.datanode.engine.clients.ParkedClients;
import io.redisreplicaset.datanode.engine.clients.RoleChange;
import io.redisreplicaset.datanode.engine.clients.UnblockedClients;
import io.redisreplicaset.datanode.engine.clients.WaitingClients;
import io.redisreplicaset.datanode.engine.dispatch.Admission;
import io.redisreplicaset.datanode.engine.dispatch.BudgetedChangeBuffer;
import io.redisreplicaset.datanode.engine.dispatch.CommandFailures;
import io.redisreplicaset.datanode.engine.dispatch.CommandTimeLimit;
import io.redisreplicaset.datanode.engine.dispatch.Dispatcher;
import io.redisreplicaset.datanode.engine.dispatch.Monitors;
import io.redisreplicaset.datanode.engine.dispatch.PipelinePrefetcher;
import io.redisreplicaset.datanode.engine.dispatch.ScriptWatch;
import io.redisreplicaset.datanode.engine.dispatch.ScriptYield;
import io.redisreplicaset.datanode.engine.dispatch.Scripts;
import io.redisreplicaset.datanode.engine.expiry.ActiveExpireCycle;
import io.redisreplicaset.datanode.engine.expiry.Eviction;
import io.redisreplicaset.datanode.engine.expiry.Expiry;
import io.redisreplicaset.datanode.engine.expiry.MemoryReclaimer;
import io.redisreplicaset.datanode.engine.expiry.ServerDeletions;
import io.redisreplicaset.datanode.engine.info.ClientsInfoSection;
import io.redisreplicaset.datanode.engine.info.InfoReport;
import io.redisreplicaset.datanode.engine.info.KeySizesSection;
import io.redisreplicaset.datanode.engine.info.TrafficInfo;
import io.redisreplicaset.datanode.engine.limits.ClientEviction;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.ScriptMember;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// Creates and connects the engine's components. Only setup code uses this object, and passes each caller the one entry
/// point that it needs.
public final class EngineWiring {
    private final SnapshotControl snapshots;
    private final ServerContext node;
    private final Engine engine;
    private final Sessions sessions;
    private final StreamApplier applier;
    private final RoleChange roleChange;
    private final Scripts scripts;
    private final Scheduler scheduler;
    private final NodeControl control;

    /// @param serverClient a placeholder client that represents the server itself
    public EngineWiring(EngineCore core, CommandTable commands, EnginePorts ports, Client serverClient) {
        Environment env = core.env();
        Clock clock = env.clock();
        Diagnostics diagnostics = core.diagnostics();
        NodeStats stats = diagnostics.stats();
        Dataset dataset = core.dataset();
        Keyspace keyspace = dataset.keyspace();
        WritePath writePath = core.writePath();
        ReplyGate replyGate = writePath.replyGate();
        MemoryLimits limits = core.memoryLimits();
        ClientState clientState = core.clientState();
        ClientRegistry clients = clientState.clients();
        PauseGate pause = clientState.pause();
        boolean isMember = ports.membership().isMember();
        snapshots = ports.snapshots();

        // Expiry and eviction stop while writes are paused. Their deletions would be replicated, and the replication
        // offset must not advance during a pause.
        BooleanSupplier deletionsSuspended = () -> !ports.replication().producesStream()
                || writePath.aofBuffer().isReplaying()
                || pause.isPaused(clock.unixMillis())
                || ports.state().gate().isClosed(clock.nanos());
        BooleanSupplier expiresAsReplica = () -> ports.replication().isReplica()
                && !writePath.aofBuffer().isReplaying()
                && !pause.isPaused(clock.unixMillis());
        dataset.runtimeState().streamIsHeldWhile(deletionsSuspended);
        writePath
                .readBarrier()
                .suspendWhile(() ->
                        ports.replication().isReplica() || ports.state().gate().relaysSource());
        ServerDeletions deletions = new ServerDeletions(env.settings(), writePath, limits, clientState);
        Expiry expiry = new Expiry(
                env,
                stats,
                keyspace,
                writePath,
                limits.use(),
                clientState.events(),
                deletions,
                deletionsSuspended,
                expiresAsReplica);
        Eviction eviction =
                new Eviction(env, diagnostics, dataset, writePath, limits, deletions, deletionsSuspended, ports, pause);

        // The request path.
        node = newContext(core, commands, ports);
        Admission admission = new Admission(
                ports.state(),
                dataset.loadProgress(),
                writePath,
                limits,
                clientState.access(),
                core.cluster(),
                eviction::evictBeforeCommand);
        CommandTimeLimit timeLimit = new CommandTimeLimit(env, diagnostics.busy(), isMember);
        Monitors monitors = new Monitors(clients);
        Dispatcher dispatcher = new Dispatcher(
                clock, writePath, limits, node, expiry, admission, pause, monitors, timeLimit, serverClient);
        ScriptYield scriptYield = dispatcher.scriptYield();
        ScriptMember member = ports.state().gate().scriptMember().orElse(null);
        ScriptWatch watch = new ScriptWatch(
                env, stats, diagnostics.busy(), scriptYield, ports.process(), member, this::yieldFromScript);
        dispatcher
                .failures()
                .rollsBackBy((client, onFenced) ->
                        watch.awaitRollback(client, writePath.stream().offset(), onFenced));
        scripts = new Scripts(
                env,
                diagnostics,
                dataset.functions(),
                writePath.propagation(),
                limits,
                clientState,
                admission,
                dispatcher,
                ports.process(),
                watch);

        // The clients.
        UnblockedClients unblocked = new UnblockedClients();
        ParkedClients parked = new ParkedClients(
                stats,
                replyGate,
                ports.process(),
                this::engine,
                unblocked,
                dispatcher.holdRules(),
                clients,
                core.cluster());
        BlockedClients blocked =
                new BlockedClients(stats, keyspace, writePath, limits, clientState, dispatcher, parked, unblocked);
        WaitingClients waiting = new WaitingClients(parked, blocked, unblocked, new LostSlotClients(node, blocked));
        ConnectionLimit limit = new ConnectionLimit(env.settings(), clock, stats, clientState, isMember);
        ClientHandoff handoff = new ClientHandoff(clock, env.log(), writePath, clientState, node);
        roleChange = new RoleChange(clients, replyGate, waiting, handoff, scriptYield);

        // The entry points for requests.
        Iteration iteration = new Iteration(clock, diagnostics, writePath, ports.replication(), scriptYield);
        PipelinePrefetcher prefetch = new PipelinePrefetcher(keyspace, commands);
        engine = new Engine(env, node, writePath, limits, dispatcher, prefetch, iteration, limit, monitors, waiting);
        CommandFailures failures = dispatcher.failures();
        sessions = new Sessions(
                node, clock, replyGate, limits, ports.tasks(), engine, failures, limit, monitors, waiting, handoff);
        applier = new StreamApplier(
                env, writePath, limits, pause, ports.state(), dispatcher, iteration, blocked, eviction, sessions);

        // The background work.
        ClientEviction clientEviction = new ClientEviction(env, stats, limits, clients, sessions::close);
        limits.pressure().connect(clientEviction);
        BooleanSupplier isLoading = () ->
                dataset.loadProgress().isUnderWay() || writePath.aofBuffer().isReplaying();
        limits.reservations().connect(applier::isApplying, isLoading);
        TrafficInfo traffic = new TrafficInfo(diagnostics.traffic(), core.cluster(), clock);
        KeySizesSection keySizes = new KeySizesSection(keyspace, clock, isLoading);
        List<InfoSource> sources = new ArrayList<>(ports.info());
        sources.addAll(List.of(scripts, expiry, new ClientsInfoSection(env, clientState), traffic, keySizes));
        InfoReport info =
                new InfoReport(env, diagnostics, keyspace, writePath, limits.use(), clientState, commands, sources);
        ActiveExpireCycle expireCycle = new ActiveExpireCycle(clock, stats, diagnostics.latency(), expiry);
        MemoryReclaimer reclaimer = new MemoryReclaimer(clock, stats, keyspace, limits.use());
        IsolatedClients isolated = new IsolatedClients(replyGate, clients, ports.state(), blocked);
        Cron cron = new Cron(
                env,
                stats,
                clients,
                ports.tasks(),
                info,
                traffic,
                keySizes,
                expireCycle,
                eviction,
                reclaimer,
                isolated,
                limit);
        scheduler = new Scheduler(
                clock,
                diagnostics,
                writePath,
                limits,
                clientState.invalidations(),
                ports,
                dispatcher,
                iteration,
                cron,
                waiting,
                reclaimer,
                clientEviction);
        control = new EngineControl(
                env,
                dataset,
                writePath.aofBuffer(),
                limits.use(),
                ports.process(),
                dispatcher,
                pause,
                blocked,
                expiry,
                info,
                cron);
    }

    private ServerContext newContext(EngineCore core, CommandTable commands, EnginePorts ports) {
        return new ServerContext(
                core.dataset().keyspace(),
                core.env().settings(),
                commands,
                core.cluster(),
                core.clientState().pubSub(),
                core.clientState().watches(),
                core.clientState().invalidations(),
                core.clientState().events(),
                core.clientState().clients(),
                core.clientState().access(),
                core.diagnostics().stats(),
                core.diagnostics().commandLogs(),
                core.diagnostics().latency(),
                core.diagnostics().traffic(),
                core.diagnostics().runtimeChanges(),
                core.dataset().functions(),
                core.dataset().runtimeState(),
                ports.replication(),
                ports.snapshots(),
                ports.config(),
                ports.membership(),
                ports.migration(),
                ports.sidePort(),
                core.memoryLimits().reservations(),
                new BudgetedChangeBuffer(core.writePath().propagation(), core.memoryLimits()),
                core.writePath().aofBuffer()::file,
                this::scripts,
                this::control);
    }

    private void yieldFromScript() {
        engine.withSeparateReplies(() -> scheduler.duringScript(scripts.refusesClients()));
    }

    private Engine engine() {
        return engine;
    }

    public ServerContext context() {
        return node;
    }

    public Sessions sessions() {
        return sessions;
    }

    public StreamApplier applier() {
        return applier;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public RoleChange roleChange() {
        return roleChange;
    }

    public Scripts scripts() {
        return scripts;
    }

    public NodeControl control() {
        return control;
    }

    public SnapshotControl snapshots() {
        return snapshots;
    }
}
