package io.redisreplicaset.datanode.server;

import io.netty.buffer.PooledByteBufAllocator;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.cpu.CpuBudget;
import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.shutdown.TerminationGrace;
import io.redisreplicaset.datanode.heap.JavaHeap;
import io.redisreplicaset.datanode.linux.CpuClock;
import io.redisreplicaset.datanode.linux.CpuController;
import io.redisreplicaset.datanode.linux.ThreadHold;
import io.redisreplicaset.datanode.linux.ThreadScheduling;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.Disks;
import io.redisreplicaset.datanode.persistence.disk.SegmentFiles;
import io.redisreplicaset.datanode.persistence.disk.SpillFiles;
import io.redisreplicaset.datanode.resp.ServerVersion;
import io.redisreplicaset.datanode.server.files.AclStartupLoader;
import io.redisreplicaset.datanode.server.files.ConfigOnDisk;
import io.redisreplicaset.datanode.server.member.ProfileFiles;
import io.redisreplicaset.datanode.server.process.AbortReport;
import io.redisreplicaset.datanode.server.process.CpuWatch;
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
import io.redisreplicaset.datanode.server.sentinel.SentinelService;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.TransportKind;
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

/// The data node as a process. It runs a [NodeWiring] on this machine's clock, network and disk, and adds the log, the
/// signals, TLS and the JVM's memory. The thread that opens it also runs it, as the main thread.
final class DataNode {
    private final Settings settings;
    private final LogWriter log;
    private final Exit exit;
    private final Systemd systemd;
    private final TransportKind transport;
    private final MainEventLoop loop;
    private final EngineCore core;
    private final NodeWiring wiring;
    private final Listeners listeners;
    private final ProcessFiles files;
    private final Watchdog watchdog;
    private final Optional<SentinelService> sentinel;
    private final Optional<RestoreTest> restoreTest;

    /// Acquires the data directory and binds the ports. Clients are served once [#run] is called.
    ///
    /// @throws IOException a port is in use, or a directory or file is unusable; the message names it
    /// @throws ConfigException the settings conflict or can't be satisfied on this machine
    static DataNode open(CommandLine line) throws IOException, ConfigException {
        return new DataNode(line, Optional.empty());
    }

    /// Like [#open(CommandLine)], but binds no port. [#run] returns once the data is loaded.
    static DataNode open(RestoreTest.Request test) throws IOException, ConfigException {
        return new DataNode(test.line(), Optional.of(test));
    }

    private DataNode(CommandLine line, Optional<RestoreTest.Request> test) throws IOException, ConfigException {
        settings = line.settings();
        TerminationGrace grace = TerminationGrace.parse(System.getenv(TerminationGrace.VARIABLE));
        ProfileFiles profiles = new ProfileFiles(settings);
        files = ProcessFiles.prepare(settings);
        log = LogWriter.open(settings, line.sentinel().isPresent());
        line.warnings().forEach(log::warning);
        SystemClock clock = new SystemClock();
        transport = TransportKind.choose(settings.get(Directives.TRANSPORT));
        loop = new MainEventLoop(transport, clock, new TlsPolicy(settings, log));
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
        wiring = new NodeWiring(core, config, loop, Disks.SYSTEM, exit, grace);
        OomScore score =
                new OomScore(settings, log, wiring.replication()::isReplica, Path.of("/proc/self/oom_score_adj"));
        config.applyAndWatch(score::applySettings, Directives.OOM_SCORE_ADJ, Directives.OOM_SCORE_ADJ_VALUES);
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
        restoreTest = test.map(request -> new RestoreTest(request, core.env(), core.dataset(), wiring, exit));
        NodeWiring.ProcessParts parts = processParts(line, tls, List.of(score, watchCpu()));
        CommandTable commands =
                rename(sentinel.map(SentinelService::commands).orElseGet(AllCommands::table), line.renamedCommands());
        listeners = wiring.connect(commands, profiles, parts);
        if (restoreTest.isEmpty()) {
            listen(config, tls);
        }
    }

    private NodeWiring.ProcessParts processParts(CommandLine line, TlsService tls, List<EventLoopTask> watches) {
        List<EventLoopTask> monitors = new ArrayList<>(watches);
        monitors.addAll(watchMemory());
        restoreTest.ifPresent(monitors::add);
        List<InfoSource> info = List.of(new ServerInfoSection(transport, line.file(), systemd), tls);
        if (sentinel.isPresent()) {
            return new NodeWiring.ProcessParts(List.of(sentinel.get()), monitors, info, List.of());
        }
        WarmUpScheduler warmUp = warmUpScheduler();
        monitors.add(warmUp);
        return new NodeWiring.ProcessParts(List.of(), monitors, info, List.of(warmUp));
    }

    /// Call it before the listeners and I/O threads take the low file descriptors, of which [ThreadHold] needs one.
    private CpuWatch watchCpu() {
        CpuWatch.Ports ports = new CpuWatch.Ports(
                CpuController.ofProcess()::read,
                ThreadHold.install(),
                scheduling -> scheduling.applyTo(ThreadScheduling.CURRENT_THREAD),
                new CpuClock()::currentThreadNanos,
                wiring.admin()::wasReady);
        return new CpuWatch(core.env(), CpuBudget.OF_PROCESS, core.diagnostics().cpu(), ports);
    }

    /// Whether the data node loads data or catches up with its master, which the JIT warm-up must not slow down.
    private boolean isSyncing() {
        return core.dataset().state().isLoading()
                || (wiring.replication().isReplica() && !wiring.admin().wasReady());
    }

    /// Connects the memory limits to the container and the JVM, and returns the tasks that keep them current.
    private List<EventLoopTask> watchMemory() {
        SystemMemory system =
                new SystemMemory(core.memoryLimits().use(), core.env().clock().nanos());
        JvmMemory jvm =
                new JvmMemory(core.dataset().keyspace().memory(), core.env().clock());
        core.memoryLimits().use().process(jvm);
        core.memoryLimits()
                .use()
                .spill(new SpillFiles(
                        () -> Path.of(settings.get(Directives.DIR)),
                        () -> settings.getLong(Directives.DIR_MAX_BYTES),
                        core.env().log()::warning));
        return List.of(system, jvm, new GcTrigger(JavaHeap.OF_PROCESS));
    }

    private WarmUpScheduler warmUpScheduler() {
        WarmUpScheduler.Ports ports = new WarmUpScheduler.Ports(
                wiring.replication()::producesStream,
                this::isSyncing,
                () -> core.diagnostics().stats().commandsProcessed,
                core.memoryLimits().use()::freeBytes,
                WarmUpScheduler::suitsThisJvm,
                new WarmUpRun(this::startScratchNode, WarmUpRun.ROUNDS, CpuBudget.OF_PROCESS));
        return new WarmUpScheduler(settings, log, core.diagnostics().cpu(), ports, loop.nanos());
    }

    /// Runs on the warm-up's thread, so it reads only settings that cannot change.
    private ScratchNode startScratchNode() {
        Optional<TlsPolicy> tls = Optional.of(loop.encryption())
                .filter(_ -> ReplicaSetTlsMode.of(settings).encryptsLinks());
        return ScratchNode.start(
                new ScratchNode.Traits(transport, core.cluster().isEnabled(), settings.needsQuorum(), tls));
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
        wiring.admin().open();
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

    /// Loads the data and serves clients until shutdown.
    ///
    /// @return the exit code
    int run() {
        Signals.handle(wiring.shutdown()::signalled);
        Signals.onAbort(() -> AbortReport.writeAndHalt(log, exit));
        if (settings.isOn(Directives.EXIT_WHEN_STDIN_CLOSES)) {
            StdinWatch.start(() -> wiring.shutdown().signalled("SIGTERM"));
        }

        if (sentinel.isEmpty()) {
            byte[] _ = ScriptRehearsal.run();
            wiring.load(() -> restoreTest.ifPresentOrElse(RestoreTest::loaded, () -> systemd.ready(settings, log)));
        } else {
            systemd.ready(settings, log);
        }
        watch();
        loop.run(wiring.engine().scheduler());
        watchdog.period(0);
        systemd.stopping(log);
        listeners.flush();
        listeners.close();
        wiring.admin().close();
        // Delete temporary RDB files here, because the process exits before a running snapshot thread could do so.
        wiring.services().disk().removeTemporaries();
        SegmentFiles.removeAll(Path.of(core.env().settings().get(Directives.DIR)));
        files.removePid();
        return exit.code();
    }

    /// Logs a fatal internal error with its stack trace, and leaves the data on disk untouched.
    void logFatal(Throwable fault) {
        log.warning("Fatal error, exiting: " + fault.getMessage());
        StackTraceText.lines(fault).forEach(log::raw);
    }
}
