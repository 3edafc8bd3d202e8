package io.redisreplicaset.datanode.engine;

import io.netty.buffer.ByteBufAllocator;
import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.CommandLogs;
import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.notify.Invalidations;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.notify.WatchTable;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.command.stats.RuntimeChanges;
import io.redisreplicaset.datanode.command.stats.TrafficStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.info.TrafficInfo;
import io.redisreplicaset.datanode.engine.limits.ChunkAllocator;
import io.redisreplicaset.datanode.engine.limits.LimitReport;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryPressure;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.limits.OutputBufferBudget;
import io.redisreplicaset.datanode.engine.limits.PausedUploads;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.limits.UpstreamThrottle;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.propagation.BackPressure;
import io.redisreplicaset.datanode.engine.propagation.Mastership;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.propagation.ReadBarrier;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.engine.state.CpuState;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.state.Functions;
import io.redisreplicaset.datanode.engine.state.NodeIdentity;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.engine.state.RuntimeStateReplicator;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.heap.JavaHeap;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.membership.LatencyAllowance;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.structure.KeyHash;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Creates the state that the server's components share, such as the data set, the clients and the memory limits. Main
/// thread only.
///
/// Only setup code uses this object. It passes each component just the parts that the component needs. [ConfigChanges]
/// is created next, and applies the settings.
public final class EngineCore {
    private final Environment env;
    private final Diagnostics diagnostics;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final ClientState clientState;
    private final ClusterState cluster;

    /// Creates a core whose hash seed no other process shares.
    public EngineCore(
            Settings settings,
            Clock clock,
            NodeLog log,
            RandomGenerator random,
            Memory memory,
            ByteBufAllocator allocator) {
        this(settings, clock, log, random, Optional.empty(), memory, allocator);
    }

    /// @param random a cryptographically secure random generator, for node ids and replication ids
    /// @param hashSeed the secret of the hash tables; empty for a random one
    /// @param memory allocates the memory that holds keys and values
    public EngineCore(
            Settings settings,
            Clock clock,
            NodeLog log,
            RandomGenerator random,
            Optional<byte[]> hashSeed,
            Memory memory,
            ByteBufAllocator allocator) {
        env = new Environment(settings, clock, log, random);
        KeyHash hashing = hashSeed.map(KeyHash::of).orElseGet(() -> new KeyHash(random.nextLong(), random.nextLong()));
        Keyspace keyspace = new Keyspace(
                memory, hashing, new SplittableRandom(clock.nanos()), (int) settings.getLong(Directives.DATABASES));
        keyspace.access().now(clock.unixMillis());
        ClientRegistry clients =
                new ClientRegistry(BufferMemory.lazily(() -> memoryLimits().reservations()));
        int shard = (int) settings.getLong(Directives.REPLICASET_SHARD);
        diagnostics = new Diagnostics(
                new NodeStats(),
                CommandLogs.forHeap(HeapSize.NOMINAL_BYTES),
                new LatencyMonitor(),
                new TrafficStats(shard >= 0, hashing::hash, id -> clients.find(id) != null, TrafficInfo::processCpu),
                new BusyClock(),
                new RuntimeChanges(),
                new NodeIdentity(env.newId(), clock.unixMillis()),
                new CpuState());
        DatasetState state = new DatasetState();
        clientState = newClientState(env, clients, keyspace);
        LatencyAllowance latency =
                LatencyAllowance.ofDetectionMillis(settings.getLong(Directives.REPLICASET_DETECTION_MILLIS));
        cluster = new ClusterState(shard, keyspace, clientState.invalidations(), latency, clock::nanos);
        writePath = newWritePath(env, allocator, clients, state);
        memoryLimits = newMemoryLimits(env, diagnostics.stats(), keyspace, writePath, clients);
        dataset = new Dataset(
                keyspace,
                new Functions(clock, log, memoryLimits),
                new RuntimeStateReplicator(settings, clock, log, writePath.propagation(), clientState.events()),
                state,
                clientState,
                clock);
    }

    private static ClientState newClientState(Environment env, ClientRegistry clients, Keyspace keyspace) {
        PubSub pubSub = new PubSub(clients.queryBufferBudget());
        Invalidations invalidations = new Invalidations(clients);
        return new ClientState(
                clients,
                pubSub,
                new KeyspaceEvents(pubSub, keyspace.slotFilter()::hides),
                new WatchTable(clients.queryBufferBudget(), invalidations),
                invalidations,
                new AccessControl(AllCommands.known(), env.settings(), env.clock()::unixMillis, env.random()),
                new PauseGate());
    }

    private static WritePath newWritePath(
            Environment env, ByteBufAllocator allocator, ClientRegistry clients, DatasetState state) {
        ReplicationStream stream =
                new ReplicationStream(allocator, env.settings().getLong(Directives.REPL_BACKLOG_BYTES));
        ReplyGate replyGate = new ReplyGate();
        AofBuffer aofBuffer =
                new AofBuffer(env.clock(), replyGate, clients.queryBufferBudget(), state::allowOverwritingFiles);
        Propagation propagation =
                new Propagation(stream, aofBuffer, clients.queryBufferBudget().memory());
        return new WritePath(
                stream,
                propagation,
                aofBuffer,
                replyGate,
                new ReadBarrier(env.settings().isOn(Directives.LINEARIZABLE_READS), stream, propagation),
                new BackPressure(stream),
                new Mastership(stream, replyGate, env.clock()));
    }

    private static MemoryLimits newMemoryLimits(
            Environment env, NodeStats stats, Keyspace keyspace, WritePath writePath, ClientRegistry clients) {
        MemoryUse use = new MemoryUse(env.settings(), keyspace.memory(), writePath.stream(), clients);
        WriteThrottle throttle = new WriteThrottle(use, keyspace);
        MemoryPressure pressure = new MemoryPressure(use, keyspace, throttle, env.clock());
        ChunkAllocator chunks =
                new ChunkAllocator(use, pressure, keyspace, writePath.stream().allocator());
        Reservations reservations =
                new Reservations(use, pressure, throttle, chunks, keyspace.memory(), JavaHeap.OF_PROCESS);
        LimitReport report = new LimitReport(env, stats);
        writePath.replyGate().onTimeout(report::quorumTimedOut);
        return new MemoryLimits(
                use,
                pressure,
                throttle,
                new PausedUploads(use, pressure, throttle, writePath.backPressure(), clients, env.clock()),
                new UpstreamThrottle(throttle, keyspace.memory()),
                new OutputBufferBudget(writePath.replyGate(), use, reservations, report),
                reservations,
                report);
    }

    public Environment env() {
        return env;
    }

    public Diagnostics diagnostics() {
        return diagnostics;
    }

    public Dataset dataset() {
        return dataset;
    }

    public WritePath writePath() {
        return writePath;
    }

    public MemoryLimits memoryLimits() {
        return memoryLimits;
    }

    public ClientState clientState() {
        return clientState;
    }

    public ClusterState cluster() {
        return cluster;
    }
}
