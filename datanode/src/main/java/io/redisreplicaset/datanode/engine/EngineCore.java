package io.redisreplicaset.datanode.engine;

import io.netty.buffer.ByteBufAllocator;
import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.ClientRegistry;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invalidations;
import io.redisreplicaset.datanode.command.KeyspaceEvents;
import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.NodeStats;
import io.redisreplicaset.datanode.command.PubSub;
import io.redisreplicaset.datanode.command.RuntimeChanges;
import io.redisreplicaset.datanode.command.SlowLog;
import io.redisreplicaset.datanode.command.WatchTable;
import io.redisreplicaset.datanode.command.all.AllCommands;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.membership.MembershipConfig;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.EncodingLimits;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// The state shared by the engine's components: keyspace, replication stream, clients, settings and clock. Main thread
/// only.
///
/// [ConfigChanges], which is created right after this object, applies the settings to it.
public final class EngineCore {
    private final Settings settings;
    private final Clock clock;
    private final NodeLog log;
    private final RandomGenerator random;
    private final Keyspace keyspace;
    private final ReplicationStream stream;
    private final BackPressure backPressure;
    private final Propagation propagation;
    private final AofBuffer aofBuffer;
    private final ReplyGate replyGate = new ReplyGate();
    private final ClientRegistry clients = new ClientRegistry(this::hasHeapForRequests);
    private final PubSub pubSub = new PubSub(clients.queryBufferBudget());
    private final KeyspaceEvents events = new KeyspaceEvents(pubSub);
    private final Invalidations invalidations = new Invalidations(clients);
    private final WatchTable watches = new WatchTable(clients.queryBufferBudget(), invalidations);
    private final NodeStats stats = new NodeStats();
    private final SlowLog slowLog = new SlowLog();
    private final AccessControl access;
    private final LatencyMonitor latency = new LatencyMonitor();
    private final MemoryUse memoryUse;
    private final FreeHeap freeHeap = new FreeHeap(Runtime.getRuntime());
    private final MemoryPressure pressure;
    private final WriteThrottle writeThrottle;
    private final OutputBufferBudget outputBudget;
    private final Functions functions;
    private final RuntimeStateReplicator runtimeState = new RuntimeStateReplicator(this);
    private final RuntimeChanges runtimeChanges = new RuntimeChanges();
    private final LoadProgress loadProgress = new LoadProgress();
    private final String runId;
    private final long startedMillis;
    private boolean isLoading;
    private boolean awaitsFullSync;
    private boolean diskOutranksMemory;
    private boolean skipsChecksums;
    private final BusyClock busy = new BusyClock();
    private long masterSinceOffset;
    private Succession succession = Succession.NONE;
    private long newMasterUntilNanos = Long.MIN_VALUE;
    private Certificates certificates = Certificates.NONE;

    /// @param random a secure generator, used for node ids and replication ids
    /// @param memory the allocator for the data set
    public EngineCore(
            Settings settings,
            Clock clock,
            NodeLog log,
            RandomGenerator random,
            Memory memory,
            ByteBufAllocator allocator) {
        this.settings = settings;
        this.clock = clock;
        this.log = log;
        this.random = random;
        this.keyspace = new Keyspace(
                memory, new KeyHash(random.nextLong(), random.nextLong()), new SplittableRandom(clock.nanos()), (int)
                        settings.whole(Directives.DATABASES));
        keyspace.access().now(clock.unixMillis());
        this.stream = new ReplicationStream(allocator, settings.whole(Directives.REPL_BACKLOG_BYTES));
        this.backPressure = new BackPressure(stream);
        this.aofBuffer = new AofBuffer(clock, replyGate, clients.queryBufferBudget(), this::diskOutranksMemory);
        this.propagation = new Propagation(stream, aofBuffer);
        this.memoryUse = new MemoryUse(settings, memory, stream, clients);
        this.pressure = new MemoryPressure(memoryUse, keyspace, freeHeap, clock);
        this.writeThrottle = new WriteThrottle(memoryUse, keyspace);
        this.outputBudget = new OutputBufferBudget(
                clients,
                replyGate,
                log,
                pressure,
                () -> memoryUse.bufferLimits().clientOutputBytes());
        this.functions = new Functions(clock, log, memoryUse, pressure);
        this.runId = newId();
        this.startedMillis = clock.unixMillis();
        this.access = new AccessControl(AllCommands.known(), settings, clock::unixMillis, random);
    }

    private boolean hasHeapForRequests(long bytes) {
        return freeHeap.hasForRequests(bytes, clock.nanos()) && pressure.reserve(bytes);
    }

    /// 40 random hex digits.
    public String newId() {
        byte[] bytes = new byte[20];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    public Settings settings() {
        return settings;
    }

    public MemoryPressure pressure() {
        return pressure;
    }

    public WriteThrottle writeThrottle() {
        return writeThrottle;
    }

    /// Creates a size-limited buffer for client replies.
    RespWriter newReplies(int initialBytes) {
        return new RespWriter(initialBytes, memoryUse.bufferLimits().replyBytes(), pressure::reserveHeap);
    }

    OutputBufferBudget outputBudget() {
        return outputBudget;
    }

    public BusyClock busy() {
        return busy;
    }

    public Clock clock() {
        return clock;
    }

    public NodeLog log() {
        return log;
    }

    public Certificates certificates() {
        return certificates;
    }

    public void certificates(Certificates inForce) {
        certificates = inForce;
    }

    public RandomGenerator random() {
        return random;
    }

    public Keyspace keyspace() {
        return keyspace;
    }

    /// Memory usage and limits.
    public MemoryUse memoryUse() {
        return memoryUse;
    }

    public Functions functions() {
        return functions;
    }

    public RuntimeStateReplicator runtimeState() {
        return runtimeState;
    }

    public RuntimeChanges runtimeChanges() {
        return runtimeChanges;
    }

    /// Whether the node has any keys or functions.
    public boolean holdsData() {
        return keyspace.size() > 0 || functions.libraries().functionCount() > 0;
    }

    /// Selects LRU or LFU access tracking to match the eviction policy.
    void configureAccessClock() {
        keyspace.access()
                .configure(
                        EvictionPolicy.of(settings.get(Directives.MAX_MEMORY_POLICY))
                                .isLfu(),
                        settings.whole(Directives.LFU_LOG_FACTOR),
                        settings.whole(Directives.LFU_DECAY_MINUTES));
    }

    void configureInvalidations() {
        invalidations.maxKeys(settings.whole(Directives.TRACKED_KEYS));
    }

    void configureLatency() {
        latency.configure(settings.whole(Directives.LATENCY_THRESHOLD_MILLIS));
    }

    /// Applies the encoding limits. Existing values are converted on their next write.
    void configureEncodings() {
        EncodingLimits limits = keyspace.values().limits();
        limits.hashes(
                settings.whole(Directives.HASH_MAX_LISTPACK_ENTRIES),
                settings.whole(Directives.HASH_MAX_LISTPACK_VALUE));
        limits.sets(settings.whole(Directives.SET_MAX_INTSET_ENTRIES));
        limits.sortedSets(
                settings.whole(Directives.ZSET_MAX_LISTPACK_ENTRIES),
                settings.whole(Directives.ZSET_MAX_LISTPACK_VALUE));
        limits.lists(settings.whole(Directives.LIST_MAX_LISTPACK_SIZE));
        limits.streams(
                settings.whole(Directives.STREAM_NODE_MAX_ENTRIES), settings.whole(Directives.STREAM_NODE_MAX_BYTES));
    }

    public ReplicationStream stream() {
        return stream;
    }

    /// Checks that a script or transaction has heap left to buffer another write for replication and the AOF.
    ///
    /// @throws ErrorReply its earlier writes have used up the budget
    void requirePropagationBudget() {
        if (propagationBudgetBytes() < 0) {
            throw HeapBudget.tooManyChanges();
        }
    }

    /// The heap bytes that the current request may still use to buffer writes for propagation.
    long propagationBudgetBytes() {
        long cap = memoryUse
                .bufferLimits()
                .changesBytes(clients.queryBufferBudget().takenBytes());
        return pressure.obtainableBytes(cap) - propagation.gatheredBytes();
    }

    public Propagation propagation() {
        return propagation;
    }

    /// Drops all keys and functions before a load, and invalidates watched and tracked keys.
    public void dropData() {
        for (Database database : keyspace.databases()) {
            watches.replaced(database, null, clock.unixMillis());
        }
        invalidations.allChanged();
        keyspace.clear();
        functions.libraries().clear();
        runtimeState.replace(new RuntimeState());
    }

    public AofBuffer aofBuffer() {
        return aofBuffer;
    }

    public BackPressure backPressure() {
        return backPressure;
    }

    public ReplyGate replyGate() {
        return replyGate;
    }

    /// The number of replies that wait for a quorum.
    public int heldReplies() {
        return replyGate.heldReplies();
    }

    public PubSub pubSub() {
        return pubSub;
    }

    public KeyspaceEvents events() {
        return events;
    }

    public WatchTable watches() {
        return watches;
    }

    /// The invalidation messages for client-side caching.
    public Invalidations invalidations() {
        return invalidations;
    }

    public ClientRegistry clients() {
        return clients;
    }

    public NodeStats stats() {
        return stats;
    }

    public SlowLog slowLog() {
        return slowLog;
    }

    public AccessControl access() {
        return access;
    }

    public LatencyMonitor latency() {
        return latency;
    }

    /// 40 hex digits, new at each start.
    public String runId() {
        return runId;
    }

    public long startedMillis() {
        return startedMillis;
    }

    /// Whether an RDB is being loaded, or a full sync must finish before the data may be read or saved.
    public boolean isLoading() {
        return isLoading || awaitsFullSync;
    }

    /// Sets whether this node has discarded its data and still needs a complete full sync.
    public void awaitsFullSync(boolean value) {
        awaitsFullSync = value;
    }

    /// Whether a failed full sync left a standalone replica empty, so that only its files have the data. They are then
    /// not overwritten automatically or at shutdown. Cleared by a complete full sync, a promotion, FLUSHALL,
    /// BGREWRITEAOF, or a client write that must reach the AOF.
    public boolean diskOutranksMemory() {
        return diskOutranksMemory;
    }

    public void diskOutranksMemory(boolean value) {
        diskOutranksMemory = value;
    }

    public void loading(boolean value) {
        isLoading = value;
    }

    /// Whether checksum errors are ignored, so that tests can exercise the deeper validation.
    public boolean skipsChecksums() {
        return skipsChecksums;
    }

    void skipsChecksums(boolean value) {
        skipsChecksums = value;
    }

    public LoadProgress loadProgress() {
        return loadProgress;
    }

    /// The replication offset at this node's last promotion to master.
    long masterSinceOffset() {
        return masterSinceOffset;
    }

    public Succession succession() {
        return succession;
    }

    /// Whether this node was promoted so recently that its replicas may still be reconnecting.
    public boolean isNewMaster(long nowNanos) {
        return nowNanos < newMasterUntilNanos;
    }

    /// Records that this node is the replica set's master from the current offset on.
    public void beginsMastership(Succession from) {
        succession = from;
        masterSinceOffset = stream.offset();
        newMasterUntilNanos = clock.nanos() + MembershipConfig.FIRST_QUORUM_NANOS;
        replyGate.awaitFirstCommitUntil(newMasterUntilNanos);
        pubSub.recent().keepFrom(masterSinceOffset, clock.nanos());
    }
}
