package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.NullConnection;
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
import io.redisreplicaset.datanode.engine.port.ProcessExit;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.engine.shutdown.Shutdown;
import io.redisreplicaset.datanode.engine.shutdown.ShutdownParticipants;
import io.redisreplicaset.datanode.engine.shutdown.TerminationGrace;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.engine.snapshot.RdbStartupLoader;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad;
import io.redisreplicaset.datanode.engine.snapshot.Snapshots;
import io.redisreplicaset.datanode.persistence.disk.Disks;
import io.redisreplicaset.datanode.persistence.disk.Volume;
import io.redisreplicaset.datanode.server.admin.Admin;
import io.redisreplicaset.datanode.server.member.Membership;
import io.redisreplicaset.datanode.server.member.NoMembership;
import io.redisreplicaset.datanode.server.member.ProfileCommand;
import io.redisreplicaset.datanode.server.member.ProfileFiles;
import io.redisreplicaset.datanode.server.member.ProfileWatch;
import io.redisreplicaset.datanode.server.member.RetiredLogins;
import io.redisreplicaset.datanode.server.sentinel.SentinelPort;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.link.MigrateConnectionPool;
import io.redisreplicaset.datanode.transport.link.SourceNetwork;
import io.redisreplicaset.datanode.transport.listener.Listeners;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Creates and connects the components of a data node: persistence, replication, membership, commands and listeners.
///
/// The clock and the random generator come with the [EngineCore], the network with the [MainEventLoop], and the volume
/// and its threads with the [Disks]. [DataNode] passes those of the machine, and the engine simulation passes its own.
///
/// ```
///   new NodeWiring -> connect -> open the listeners -> load -> run the event loop
/// ```
public final class NodeWiring {
    /// The event-loop tasks and INFO fields that a process adds to those of the components.
    ///
    /// @param peerTasks talk to other nodes, and run before the shutdown's task
    /// @param monitorTasks run after the admin port's task
    /// @param leadingInfo precedes the components' fields in each section
    /// @param trailingInfo follows the fields of persistence, replication and membership
    public record ProcessParts(
            List<EventLoopTask> peerTasks,
            List<EventLoopTask> monitorTasks,
            List<InfoSource> leadingInfo,
            List<InfoSource> trailingInfo) {
        public static final ProcessParts NONE = new ProcessParts(List.of(), List.of(), List.of(), List.of());
    }

    private final EngineCore core;
    private final NodeLog log;
    private final ConfigChanges config;
    private final MainEventLoop loop;
    private final Disks disks;
    private final ProcessExit exit;
    private final Optional<Membership> membership;
    private final DataServices services;
    private final Replication replication;
    private final RdbStartupLoader firstSnapshot;
    private final AppendOnlyFile aof;
    private final AofStartupLoader loading;
    private final Shutdown shutdown;
    private final Admin admin;

    /// Null until [#connect].
    private @Nullable EngineWiring engine;

    /// Acquires the data directory.
    ///
    /// @throws IOException the directory or a file is unusable; the message names it
    /// @throws ConfigException the settings conflict
    public NodeWiring(
            EngineCore core,
            ConfigChanges config,
            MainEventLoop loop,
            Disks disks,
            ProcessExit exit,
            TerminationGrace grace)
            throws IOException, ConfigException {
        this.core = core;
        this.log = core.env().log();
        this.config = config;
        this.loop = loop;
        this.disks = disks;
        this.exit = exit;
        Path directory = Path.of(core.env().settings().get(Directives.DIR));
        membership = Membership.configured(core, loop, disks, directory);
        membership.ifPresent(_ -> config.belongsToSet());
        SetMembership set =
                membership.map(present -> present.member().history()).orElse(SetMembership.NONE);
        services = DataServices.create(core, loop, disks, set);
        replication = services.replication();
        firstSnapshot = new RdbStartupLoader(core.env(), core.dataset(), services.loads(), services.disk(), exit);
        aof = appendOnlyFile();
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
    }

    private AppendOnlyFile appendOnlyFile() {
        Volume volume = disks.volume(disks.newWorker("aof-sweeper"));
        return new AppendOnlyFile(
                core.env(),
                core.diagnostics().stats(),
                core.dataset(),
                core.writePath(),
                core.memoryLimits(),
                new AppendOnlyFile.Ports(
                        volume,
                        disks.newWorker("aof-disk"),
                        loop.tasks(),
                        services.disk(),
                        services.scheduler(),
                        services.loads(),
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

    /// Builds the command engine, and returns the listeners that lead to it, still unopened. Call it once.
    ///
    /// @throws ConfigException the profile is invalid
    public Listeners connect(CommandTable commands, ProfileFiles profiles, ProcessParts process)
            throws ConfigException {
        Settings settings = core.env().settings();
        Snapshots snapshots = services.snapshots();
        DataGate gate = membership.<DataGate>map(Membership::member).orElse(DataGate.OPEN);
        MembershipControl control =
                membership.map(present -> present.member().control()).orElseGet(NoMembership::new);
        MigrateConnectionPool transfers = new MigrateConnectionPool(loop);
        Optional<SentinelPort> sentinelPort = membership
                .filter(_ -> settings.getLong(Directives.REPLICASET_SENTINEL_PORT) != 0)
                .map(present -> new SentinelPort(settings, core.clientState().clients(), present));
        List<EventLoopTask> parts = tasksInRunOrder(transfers, sentinelPort, process);
        List<InfoSource> info = new ArrayList<>(process.leadingInfo());
        info.addAll(List.of(snapshots, aof, replication, transfers, shutdown));
        membership.ifPresent(present -> info.addAll(List.of(present.member(), present.masterPort())));
        info.addAll(process.trailingInfo());
        if (membership.isPresent() && core.cluster().isEnabled()) {
            DataServices.Sharding shard =
                    services.newSharding(core, loop, membership.get().member(), commands, this::applier);
            parts.addAll(List.of(shard.member(), shard.broadcast()));
            info.addAll(List.of(shard.member(), shard.broadcast()));
            parts.add(services.newCutCommand(core, membership.get().member()));
        }
        RetiredLogins retiredLogins = new RetiredLogins(
                core.clientState().clients(),
                replication::isFullSyncRunning,
                core.env().clock(),
                log);
        if (membership.isPresent()) {
            parts.add(retiredLogins);
        }
        ProfileCommand profile = new ProfileCommand(
                control,
                log,
                core.diagnostics().runtimeChanges(),
                core.dataset().runtimeState(),
                core.clientState().access(),
                retiredLogins,
                profiles);
        if (membership.isPresent()
                && !settings.get(Directives.REPLICASET_PROFILE_FILE).isEmpty()) {
            parts.add(new ProfileWatch(profiles, profile, () -> engine().context(), disks.newWorker("profile"), log));
        }
        engine = new EngineWiring(
                core,
                commands,
                new EnginePorts(
                        replication,
                        snapshots,
                        config,
                        profile,
                        transfers,
                        shutdown,
                        services.newServerState(core, gate),
                        parts,
                        info,
                        sentinelPort.map(SentinelPort::sidePort)),
                new Client(0, new NullConnection("?:0"), 0));
        connectToEngine();
        return new Listeners(
                engine().sessions(),
                loop,
                membership.map(Membership::masterPort),
                membership.map(present -> present.member().responder()));
    }

    /// Returns the event-loop tasks in the order in which they run: persistence and replication, then communication
    /// with the other nodes, then monitoring. Later tasks thus see the changes of the same iteration.
    private List<EventLoopTask> tasksInRunOrder(
            MigrateConnectionPool transfers, Optional<SentinelPort> sentinelPort, ProcessParts process) {
        List<EventLoopTask> parts = new ArrayList<>(List.of(
                services.scheduler(), aof, services.snapshots(), firstSnapshot, loading, replication, transfers));
        membership.ifPresent(_ -> parts.addFirst(replication.forkRecorder()));
        membership.ifPresent(present -> parts.addAll(List.of(present.member(), present.peers(), present.masterPort())));
        sentinelPort.ifPresent(parts::add);
        parts.addAll(process.peerTasks());
        parts.addAll(List.of(shutdown, admin));
        parts.addAll(process.monitorTasks());
        return parts;
    }

    /// Passes the command engine to the components that run commands, such as replication. They cannot get it in
    /// their constructors, because the engine is built from them.
    private void connectToEngine() {
        replication.connect(engine());
        membership.ifPresent(present -> {
            present.connect(replication, engine().roleChange(), services.snapshots(), disks, loop.tasks());
            present.member()
                    .connect(replication.forSource(
                            new SourceNetwork(loop, core.env().settings())));
        });
    }

    private StreamApplier applier() {
        return engine().applier();
    }

    public EngineWiring engine() {
        return Objects.requireNonNull(engine, "the command engine is not built yet");
    }

    public Replication replication() {
        return replication;
    }

    public Shutdown shutdown() {
        return shutdown;
    }

    public Admin admin() {
        return admin;
    }

    DataServices services() {
        return services;
    }

    /// Starts loading the data from disk, which the event loop continues.
    ///
    /// @param onReady called when the data is loaded, and a member has joined its replica set
    public void load(Runnable onReady) {
        boolean isMaster = core.env().settings().get(Directives.REPLICA_OF).isNone() && membership.isEmpty();
        engine().scripts().start();
        loading.begin(isMaster, new AfterLoad(replication.restoring(), onReady));
    }

    /// Listens while the data is loaded from disk at startup. Afterwards it starts replication and joins the
    /// replica set.
    private final class AfterLoad implements RdbStartupLoader.Listener {
        private final SnapshotLoad.Listener history;
        private final Runnable onReady;

        AfterLoad(SnapshotLoad.Listener history, Runnable onReady) {
            this.history = history;
            this.onReady = onReady;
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
            log.notice("Ready to accept connections");
            onReady.run();
        }
    }
}
