package io.redisreplicaset.datanode.server;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.concurrent.FastThreadLocal;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.NullConnection;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.EngineWiring;
import io.redisreplicaset.datanode.engine.port.DataGate;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.engine.shutdown.ShutdownParticipants;
import io.redisreplicaset.datanode.engine.shutdown.TerminationGrace;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.Disks;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.server.member.NoMembership;
import io.redisreplicaset.datanode.server.process.Exit;
import io.redisreplicaset.datanode.server.process.SystemClock;
import io.redisreplicaset.datanode.server.process.SystemMemory;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.TransportKind;
import io.redisreplicaset.datanode.transport.link.MigrateConnectionPool;
import io.redisreplicaset.datanode.transport.listener.LoopbackClient;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import io.redisreplicaset.datanode.warmup.ScratchMaster;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A throwaway master inside the process, for the JIT warm-up. It has its own thread, settings, data, statistics
/// and replication stream, and no files or listeners. It shares only Netty's buffer pool and the TLS setup with the
/// real data node.
///
/// It is built from the real components rather than stubs, because the JIT compiler specializes code for the
/// classes that it has seen.
final class ScratchNode implements ScratchMaster {
    /// Address space for the data. The warm-up writes to only a part of it.
    private static final long CAPACITY_BYTES = 16L << 20;

    private static final long BACKLOG_BYTES = 64L << 10;
    private static final long MAX_BULK_BYTES = 1L << 20;
    private static final NodeLog NO_LOG = (_, _) -> {};

    private static final long QUORUM_TIMEOUT_MILLIS = 60_000;

    /// The settings of the real data node that decide which code serves its requests.
    ///
    /// @param tls the real certificates; empty for plaintext
    record Traits(TransportKind transport, boolean isClusterMode, boolean needsQuorum, Optional<TlsPolicy> tls) {}

    private final Thread thread = Thread.currentThread();
    private final Traits traits;
    private final MainEventLoop loop;
    private final EngineCore core;
    private final EngineWiring engine;
    private final ScratchSnapshots snapshots;

    /// Starts a scratch node on a new thread, and waits until it is built.
    static ScratchNode start(Traits traits) {
        CompletableFuture<ScratchNode> built = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("warm-up-loop").start(() -> {
            ScratchNode node;
            try {
                node = new ScratchNode(traits);
            } catch (ConfigException | RuntimeException | Error failed) {
                built.completeExceptionally(failed);
                return;
            }
            built.complete(node);
            node.run();
        });
        return built.join();
    }

    private ScratchNode(Traits traits) throws ConfigException {
        this.traits = traits;
        Settings settings = new Settings();
        settings.set(Directives.SAVE, List.of());
        // Nothing can be created there, so no mistake can overwrite a file of the real data node.
        settings.set(Directives.DIR, "/dev/null");
        settings.set(Directives.REPL_BACKLOG_BYTES, BACKLOG_BYTES);
        // The default would be refused in a small heap.
        settings.set(Directives.PROTO_MAX_BULK_BYTES, MAX_BULK_BYTES);
        // Shard 0 serves all slots until it gets a record or a map.
        settings.set(Directives.REPLICASET_SHARD, traits.isClusterMode() ? 0L : -1L);
        SystemClock clock = new SystemClock();
        loop = new MainEventLoop(traits.transport(), clock, new TlsPolicy(settings, NO_LOG));
        core = new EngineCore(
                settings,
                clock,
                NO_LOG,
                new SecureRandom(),
                Memory.reserve(CAPACITY_BYTES),
                PooledByteBufAllocator.DEFAULT);
        core.memoryLimits().use().bufferLimits(SystemMemory.bufferLimits());
        ConfigChanges config = new ConfigChanges(core, Optional.empty());
        DataServices services = DataServices.create(core, loop, Disks.SYSTEM, SetMembership.NONE);
        ShutdownParticipants participants = new ShutdownParticipants(
                _ -> {},
                services.replication(),
                ShutdownParticipants.Member.NONE,
                ShutdownParticipants.ProxiedClients.NONE);
        EnginePorts ports = new EnginePorts(
                services.replication(),
                services.snapshots(),
                config,
                new NoMembership(),
                new MigrateConnectionPool(loop),
                services.newShutdown(core, participants, new Exit(loop), TerminationGrace.UNKNOWN),
                services.newServerState(core, DataGate.OPEN),
                List.of(services.scheduler(), services.snapshots(), services.replication(), quorum()),
                List.of(services.replication()),
                Optional.empty());
        engine = new EngineWiring(core, AllCommands.table(), ports, new Client(0, new NullConnection("?:0"), 0));
        services.replication().connect(engine);
        snapshots = new ScratchSnapshots(core.env(), core.dataset(), services.scheduler(), loop.tasks());
        // The warm-up's replica then needs no full sync, which would write a file.
        core.writePath().stream().enableBacklog();
    }

    /// Makes replies wait as for a quorum, if the real data node's do, and releases them in the same iteration.
    private EventLoopTask quorum() {
        ReplyGate gate = core.writePath().replyGate();
        ReplicationStream stream = core.writePath().stream();
        gate.timeoutMillis(QUORUM_TIMEOUT_MILLIS);
        gate.on(traits.needsQuorum());
        return new EventLoopTask() {
            @Override
            public void endOfIteration(long nowNanos) {
                gate.committed(stream.offset(), stream.offset());
            }

            @Override
            public long nanosUntilNextRun(long nowNanos) {
                return gate.heldReplies() > 0 ? 0 : Long.MAX_VALUE;
            }
        };
    }

    private void run() {
        try {
            loop.run(engine.scheduler());
        } finally {
            snapshots.close();
            loop.close();
            core.writePath().stream().disableBacklog();
            core.dataset().keyspace().memory().close();
            // Returns this thread's cached buffers to Netty's pool.
            FastThreadLocal.removeAll();
        }
    }

    @Override
    public LoopbackClient connect() throws IOException {
        return LoopbackClient.connect(engine.sessions(), loop, traits.tls());
    }

    @Override
    public LoopbackClient connectPlaintext() throws IOException {
        return LoopbackClient.connect(engine.sessions(), loop, Optional.empty());
    }

    @Override
    public void beginSnapshot() {
        snapshots.request();
    }

    /// Stops the thread, and waits until it has freed the data and closed the sockets.
    @Override
    public void close() {
        loop.stop();
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
