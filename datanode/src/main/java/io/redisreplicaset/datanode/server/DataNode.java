package io.redisreplicaset.datanode.server;

import io.netty.buffer.PooledByteBufAllocator;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.NullConnection;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineWiring;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.aof.AofStartupLoader;
import io.redisreplicaset.datanode.engine.aof.AppendOnlyFile;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.shutdown.Shutdown;
import io.redisreplicaset.datanode.engine.shutdown.ShutdownParticipants;
import io.redisreplicaset.datanode.engine.shutdown.TerminationGrace;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.RdbStartupLoader;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import io.redisreplicaset.datanode.heap.JavaHeap;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.DiskThread;
import io.redisreplicaset.datanode.persistence.disk.SegmentFiles;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.persistence.disk.SpillFiles;
import io.redisreplicaset.datanode.persistence.disk.SystemVolume;
import io.redisreplicaset.datanode.persistence.disk.Volume;
import io.redisreplicaset.datanode.resp.ServerVersion;
import io.redisreplicaset.datanode.server.admin.Admin;
import io.redisreplicaset.datanode.server.files.AclStartupLoader;
import io.redisreplicaset.datanode.server.files.ConfigOnDisk;
import io.redisreplicaset.datanode.server.member.Membership;
import io.redisreplicaset.datanode.server.member.NoMembership;
import io.redisreplicaset.datanode.server.member.ProfileCommand;
import io.redisreplicaset.datanode.server.member.ProfileFiles;
import io.redisreplicaset.datanode.server.process.AbortReport;
import io.redisreplicaset.datanode.server.process.Exit;
import io.redisreplicaset.datanode.server.process.GcTrigger;
import io.redisreplicaset.datanode.server.process.JvmMemory;
import io.redisreplicaset.datanode.server.process.LogWriter;
import io.redisreplicaset.datanode.server.process.OomScore;
import io.redisreplicaset.datanode.server.process.ProcessFiles;
import io.redisreplicaset.datanode.server.process.Signals;
import io.redisreplicaset.datanode.server.process.StackTraceText;
import io.redisreplicaset.datanode.server.process.StdinWatch;
import io.redisreplicaset.datanode.server.process.SystemClock;
import io.redisreplicaset.datanode.server.process.SystemMemory;
import io.redisreplicaset.datanode.server.process.Systemd;
import io.redisreplicaset.datanode.server.process.Watchdog;
import io.redisreplicaset.datanode.server.sentinel.SentinelPort;
import io.redisreplicaset.datanode.server.sentinel.SentinelService;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.TransportKind;
import io.redisreplicaset.datanode.transport.link.MigrateConnectionPool;
import io.redisreplicaset.datanode.transport.link.SourceNetwork;
import io.redisreplicaset.datanode.transport.listener.Listeners;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import io.redisreplicaset.datanode.warmup.ScriptRehearsal;
import io.redisreplicaset.datanode.warmup.WarmUpRun;
import io.redisreplicaset.datanode.warmup.WarmUpScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates and connects the components of a data node. The thread that opens it also runs it, as the main thread.
final class DataNode {
    private final Settings settings;
    private final LogWriter log;
    private final Exit exit;
    private final Systemd systemd;
    private final MainEventLoop loop;
    private final EngineCore core;
    private final Optional<Membership> membership;
    private final Replication replication;
    private final SnapshotDisk disk;
    private final AofStartupLoader loading;
    private final Shutdown shutdown;
    private final EngineWiring engine;
    private final Listeners listeners;
    private final ProcessFiles files;
    private final Admin admin;
    private final Watchdog watchdog;
    private final Optional<SentinelService> sentinel;
    private final Optional<SentinelPort> sentinelPort;

    /// Acquires the data directory and binds the ports. Clients are served once [#run] is called.
    ///
    /// @throws IOException a port is in use, or a directory or file is unusable; the message names it
    /// @throws ConfigException the settings conflict or can't be satisfied on this machine
    static DataNode open(CommandLine line) throws IOException, ConfigException {
        return new DataNode(line);
    }

    private DataNode(CommandLine line) throws IOException, ConfigException {
        settings = line.settings();
        TerminationGrace grace = TerminationGrace.parse(System.getenv(TerminationGrace.VARIABLE));
        ProfileFiles profiles = new ProfileFiles(settings);
        files = ProcessFiles.prepare(settings);
        log = LogWriter.open(settings, line.sentinel().isPresent());
        line.warnings().forEach(log::warning);
        SystemClock clock = new SystemClock();
        loop = new MainEventLoop(
                TransportKind.choose(settings.get(Directives.TRANSPORT)), clock, new TlsPolicy(settings, log));
        exit = new Exit(loop);
        systemd = Systemd.of(settings);
        PooledByteBufAllocator allocator = PooledByteBufAllocator.DEFAULT;
        SystemMemory.fit(settings, log);
        Memory memory = SystemMemory.reserve(settings);
        core = new EngineCore(settings, clock, log, new SecureRandom(), HashSeed.shared(settings), memory, allocator);
        ConfigChanges config = new ConfigChanges(core, line.file().map(ConfigOnDisk::new));
        config.onChange(Directives.LOG_LEVEL, () -> log.level(settings.get(Directives.LOG_LEVEL)));
        config.onChange(Directives.HIDE_USER_DATA, () -> log.hideUserData(settings.isOn(Directives.HIDE_USER_DATA)));
        watchdog = new Watchdog(clock, loop::lastIterationNanos, log);
        config.onChange(Directives.WATCHDOG_MILLIS, this::watch);
        TlsService tls = new TlsService(
                core.env().settings(), core.env().log(), core.diagnostics().identity(), loop);
        AclStartupLoader.apply(
                core.env().settings(), core.env().log(), core.clientState().access(), line.users(), files.directory());
        membership = Membership.configured(core, loop, files.directory());
        SetMembership set =
                membership.map(present -> present.member().history()).orElse(SetMembership.NONE);
        DataServices services = DataServices.create(core, loop, set);
        disk = services.disk();
        replication = services.replication();
        SnapshotLoads loads = services.loads();
        SnapshotScheduler scheduler = services.scheduler();
        Snapshots snapshots = services.snapshots();
        RdbStartupLoader firstSnapshot = new RdbStartupLoader(core.env(), core.dataset(), loads, disk, exit);
        AppendOnlyFile aof = appendOnlyFile(scheduler, loads);
        aof.watchConfig(config);
        loading = new AofStartupLoader(
                core.env(),
                core.diagnostics().stats(),
                core.dataset(),
                core.writePath().aofBuffer(),
                core.memoryLimits(),
                aof,
                firstSnapshot,
                exit);
        shutdown = services.newShutdown(core, shutdownParticipants(), exit, grace);
        admin = new Admin(
                core.env(),
                core.diagnostics(),
                core.dataset(),
                core.writePath(),
                core.memoryLimits().use(),
                core.clientState().clients(),
                loop,
                replication,
                membership);
        OomScore score = new OomScore(settings, log, replication::isReplica, Path.of("/proc/self/oom_score_adj"));
        config.applyAndWatch(score::applySettings, Directives.OOM_SCORE_ADJ, Directives.OOM_SCORE_ADJ_VALUES);
        DataGate gate = membership.<DataGate>map(Membership::member).orElse(DataGate.OPEN);
        MembershipControl control =
                membership.map(present -> present.member().control()).orElseGet(NoMembership::new);
        MigrateConnectionPool transfers = new MigrateConnectionPool(loop);
        membership.ifPresent(_ -> config.belongsToSet());
        sentinel = line.sentinel().isEmpty()
                ? Optional.empty()
                : Optional.of(new SentinelService(
                        core.env(),
                        config,
                        core.clientState().pubSub(),
                        core.clientState().access(),
                        loop,
                        exit,
                        line.file().orElseThrow(),
                        line.sentinel().orElseThrow(),
                        files.directory()));
        sentinelPort = membership
                .filter(_ -> settings.getLong(Directives.REPLICASET_SENTINEL_PORT) != 0)
                .map(present -> new SentinelPort(
                        core.env().settings(), core.clientState().clients(), present));
        List<EventLoopTask> parts = tasksInRunOrder(
                List.of(scheduler, aof, snapshots, firstSnapshot, loading, replication, transfers), score);
        List<InfoSource> info = new ArrayList<>(List.of(
                new ServerInfoSection(loop.kind(), line.file(), systemd),
                tls,
                snapshots,
                aof,
                replication,
                transfers,
                shutdown));
        membership.ifPresent(present -> info.addAll(List.of(present.member(), present.masterPort())));
        if (sentinel.isEmpty()) {
            WarmUpScheduler warmUp = warmUpScheduler();
            parts.add(warmUp);
            info.add(warmUp);
        }
        CommandTable commands =
                rename(sentinel.map(SentinelService::commands).orElseGet(AllCommands::table), line.renamedCommands());
        if (membership.isPresent() && core.cluster().isEnabled()) {
            DataServices.Sharding shard =
                    services.newSharding(core, loop, membership.get().member(), commands, this::applier);
            parts.addAll(List.of(shard.member(), shard.broadcast()));
            info.addAll(List.of(shard.member(), shard.broadcast()));
            parts.add(services.newCutCommand(core, membership.get().member()));
        }
        engine = new EngineWiring(
                core,
                commands,
                new EnginePorts(
                        replication,
                        snapshots,
                        config,
                        new ProfileCommand(
                                control,
                                core.env().log(),
                                core.diagnostics().runtimeChanges(),
                                core.dataset().runtimeState(),
                                core.clientState().access(),
                                profiles),
                        transfers,
                        shutdown,
                        services.newServerState(core, gate),
                        parts,
                        info,
                        sentinelPort.map(SentinelPort::sidePort)),
                new Client(0, new NullConnection("?:0"), 0));
        connectToEngine(snapshots);
        listeners = new Listeners(
                engine.sessions(),
                loop,
                membership.map(Membership::masterPort),
                membership.map(present -> present.member().responder()));
        listen(config, tls);
    }

    /// Returns the event-loop tasks in the order in which they run: persistence and replication, then communication
    /// with the other nodes, then monitoring. Later tasks thus see the changes of the same iteration.
    private List<EventLoopTask> tasksInRunOrder(List<EventLoopTask> dataTasks, OomScore score) {
        List<EventLoopTask> parts = new ArrayList<>(dataTasks);
        membership.ifPresent(present -> parts.addAll(List.of(present.member(), present.peers(), present.masterPort())));
        sentinelPort.ifPresent(parts::add);
        sentinel.ifPresent(parts::add);
        parts.addAll(List.of(
                shutdown,
                admin,
                score,
                new SystemMemory(core.memoryLimits().use(), core.env().clock().nanos())));
        JvmMemory jvm =
                new JvmMemory(core.dataset().keyspace().memory(), core.env().clock());
        core.memoryLimits().use().process(jvm);
        Settings settings = core.env().settings();
        core.memoryLimits()
                .use()
                .spill(new SpillFiles(
                        () -> Path.of(settings.get(Directives.DIR)),
                        () -> settings.getLong(Directives.DIR_MAX_BYTES),
                        core.env().log()::warning));
        parts.add(jvm);
        parts.add(new GcTrigger(JavaHeap.OF_PROCESS));
        return parts;
    }

    private WarmUpScheduler warmUpScheduler() {
        WarmUpScheduler.Ports ports = new WarmUpScheduler.Ports(
                replication::isReplica,
                core.memoryLimits().use()::freeBytes,
                WarmUpScheduler::suitsThisJvm,
                cores -> WarmUpRun.start(
                        () -> ScratchNode.start(loop.kind(), core.cluster().isEnabled()), WarmUpRun.ROUNDS, cores));
        return new WarmUpScheduler(settings, log, ports, loop.nanos());
    }

    /// Passes the command engine to the components that run commands, such as replication. They cannot get it in
    /// their constructors, because the engine is built from them.
    private void connectToEngine(Snapshots snapshots) {
        replication.connect(engine);
        membership.ifPresent(present -> {
            present.connect(replication, engine.roleChange(), snapshots, loop.tasks());
            present.member().connect(replication.forSource(new SourceNetwork(loop, settings)));
        });
    }

    private void listen(ConfigChanges config, TlsService tls) throws IOException, ConfigException {
        listeners.open(settings);
        exit.setListenerCloser(listeners::close);
        config.onChange(
                Directives.PORT, () -> listeners.rebind(settings, "Unable to listen on this port. Check server logs."));
        config.onChange(Directives.BIND, () -> listeners.rebind(settings, "Failed to bind to specified addresses."));
        config.onChange(Directives.MAX_CLIENTS, () -> SystemMemory.requireHeapForClients(settings));
        tls.watchConfig(config, listeners);
        banner();
        admin.open();
        if (sentinel.isPresent()) {
            sentinel.get().begin();
        }
        files.writePid(log);
    }

    private void watch() {
        watchdog.period(settings.getLong(Directives.WATCHDOG_MILLIS));
    }

    /// Logs the startup banner. The ports must be bound by now, because the test suites of Redis and Valkey connect
    /// when they see these lines.
    private void banner() {
        log.raw("rrs-node " + ServerVersion.ours() + " (speaks as Redis " + ServerVersion.REDIS_COMPATIBLE + ") Port: "
                + settings.reportedPort() + " PID: "
                + ProcessHandle.current().pid());
        log.log(NodeLog.Level.NOTICE, "Server initialized");
    }

    /// Applies the `rename-command` directives to the command table.
    ///
    /// @param renamed maps old command names to new ones; an empty new name disables the command
    private static CommandTable rename(CommandTable table, Map<String, String> renamed) throws ConfigException {
        for (Map.Entry<String, String> each : renamed.entrySet()) {
            String from = each.getKey();
            String to = each.getValue();
            if (table.named(from) == null) {
                throw new ConfigException("rename-command: unknown command '" + from + "'");
            }
            if (table.named(to) != null) {
                throw new ConfigException("rename-command: command '" + to + "' already exists");
            }
            table.rename(from, to);
        }
        return table;
    }

    private AppendOnlyFile appendOnlyFile(SnapshotScheduler scheduler, SnapshotLoads loads) {
        Volume volume = new SystemVolume(new DiskThread("aof-sweeper"));
        return new AppendOnlyFile(
                core.env(),
                core.diagnostics().stats(),
                core.dataset(),
                core.writePath(),
                core.memoryLimits(),
                new AppendOnlyFile.Ports(
                        volume,
                        new DiskThread("aof-disk"),
                        loop.tasks(),
                        disk,
                        scheduler,
                        loads,
                        this::applier,
                        membership.isPresent()),
                new NodeHistory(replication, membership.map(Membership::member)));
    }

    private ShutdownParticipants shutdownParticipants() {
        return new ShutdownParticipants(
                wanted -> core.clientState().pause().holdWrites(WritePauseReason.SHUTDOWN, wanted),
                replication,
                membership
                        .<ShutdownParticipants.Member>map(Membership::member)
                        .orElse(ShutdownParticipants.Member.NONE),
                membership
                        .<ShutdownParticipants.ProxiedClients>map(Membership::masterPort)
                        .orElse(ShutdownParticipants.ProxiedClients.NONE));
    }

    private StreamApplier applier() {
        return engine.applier();
    }

    /// Loads the data and serves clients until shutdown.
    ///
    /// @return the exit code
    int run() {
        Signals.handle(shutdown::signalled);
        Signals.onAbort(() -> AbortReport.writeAndHalt(log, exit));
        if (settings.isOn(Directives.EXIT_WHEN_STDIN_CLOSES)) {
            StdinWatch.start(() -> shutdown.signalled("SIGTERM"));
        }

        boolean isMaster = settings.get(Directives.REPLICA_OF).isNone() && membership.isEmpty();
        if (sentinel.isEmpty()) {
            byte[] _ = ScriptRehearsal.run();
            engine.scripts().start();
            loading.begin(isMaster, new AfterLoad(replication.restoring()));
        } else {
            systemd.ready(settings, log);
        }
        watch();
        loop.run(engine.scheduler());
        watchdog.period(0);
        systemd.stopping(log);
        listeners.flush();
        listeners.close();
        admin.close();
        // Delete temporary RDB files here, because the process exits before a running snapshot thread could do so.
        disk.removeTemporaries();
        SegmentFiles.removeAll(Path.of(core.env().settings().get(Directives.DIR)));
        files.removePid();
        return exit.code();
    }

    /// Listens while the data is loaded from disk at startup. Afterwards it starts replication and joins the
    /// replica set.
    private final class AfterLoad implements RdbStartupLoader.Listener {
        private final SnapshotLoad.Listener history;

        AfterLoad(SnapshotLoad.Listener history) {
            this.history = history;
        }

        @Override
        public void began(RdbMetadata facts) {
            history.began(facts);
        }

        @Override
        public void expired(int database, byte[] key) {
            history.expired(database, key);
        }

        @Override
        public void loaded(RdbMetadata facts) {
            replication.start();
            try {
                membership.ifPresent(present -> present.boot(facts, loading.isKnownComplete()));
            } catch (IllegalArgumentException refused) {
                // The data directory was written by another replica set or by a newer release. Exit without changing
                // it, so that an administrator can inspect it.
                log.warning("The node can't start: " + refused.getMessage());
                exit.exit(1);
                return;
            }
            log.log(NodeLog.Level.NOTICE, "Ready to accept connections");
            systemd.ready(settings, log);
        }
    }

    /// Logs a fatal internal error with its stack trace, and leaves the data on disk untouched.
    void logFatal(Throwable fault) {
        log.warning("Fatal error, exiting: " + fault.getMessage());
        StackTraceText.lines(fault).forEach(log::raw);
    }
}
