package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.Spill;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.stats.MemoryUsage;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.ProcessMemory;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.linux.KernelMemory;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.util.OptionalLong;

/// Tracks memory use against two limits: `used_memory` against `maxmemory`, as in Redis, and the whole process's memory
/// against its [MemoryBudget].
public final class MemoryUse {
    private final Settings settings;
    private final Memory memory;
    private final ReplicationStream stream;
    private final ClientRegistry clients;
    private BufferLimits bufferLimits = BufferLimits.NONE;
    private MemoryBudget budget;
    private ProcessMemory process = ProcessMemory.NONE;
    private Spill spill = Spill.NONE;

    /// The memory used for everything except keys and values: the last measurement ([ProcessMemory#usedBytes]),
    /// plus allocations announced since then.
    private long processBytes;

    private boolean isFull;
    private boolean evictsForClients;
    private long maxBytes;
    private OptionalLong configuredMaxMemory = OptionalLong.empty();
    private long maxCompactedBytes;
    private long clientBytes;

    private long peakBytes;
    private final long startupBytes;

    public MemoryUse(Settings settings, Memory memory, ReplicationStream stream, ClientRegistry clients) {
        this.settings = settings;
        this.memory = memory;
        this.stream = stream;
        this.clients = clients;
        this.startupBytes = memory.usedBytes();
        this.budget = MemoryBudget.ofStore(memory.capacity());
        budget(budget);
    }

    /// Applies a new budget. A pod's memory limit can change while it runs.
    public void budget(MemoryBudget present) {
        budget = present;
        maxBytes = bytesOf(configuredBytes());
        evictsForClients =
                configuredBytes() != 0 && settings.get(Directives.REPLICASET_ID).isEmpty();
        maxCompactedBytes = usualCompactedBytes();
    }

    Settings settings() {
        return settings;
    }

    public MemoryBudget budget() {
        return budget;
    }

    /// The normal size limit for the data set, not counting fragmentation. It is the largest safe `maxmemory` plus
    /// 1% of the memory limit. The 1% covers space that large values have allocated but not filled.
    private long usualCompactedBytes() {
        return budget.maxDataBytes() + budget.limitBytes() / 100;
    }

    public void process(ProcessMemory measured) {
        process = measured;
    }

    ProcessMemory process() {
        return process;
    }

    /// Returns garbage and idle buffers to the OS, unless that was just done.
    public void purge() {
        process.shrink(false);
    }

    public void spill(Spill disk) {
        spill = disk;
    }

    public Spill spill() {
        return spill;
    }

    public void bufferLimits(BufferLimits limits) {
        bufferLimits = limits;
    }

    private long bytesOf(long maxMemory) {
        return Math.min(maxOf(memory.capacity()), budget.maxMemoryFor(maxMemory));
    }

    /// Records the `maxmemory` configured for the whole replica set. An incoming full sync is checked against this
    /// value, even if CONFIG SET has lowered `maxmemory` on this node.
    public void configuredMaxMemory(long bytes) {
        configuredMaxMemory = OptionalLong.of(bytes);
    }

    public BufferLimits bufferLimits() {
        return bufferLimits;
    }

    /// The largest `maxmemory` that an allocator of `capacity` bytes supports. 1/4 is left for fragmentation and
    /// copy-on-write.
    public static long maxOf(long capacity) {
        return capacity / 4 * 3;
    }

    /// Applies `maxmemory`; 0 derives it from the memory available to the process.
    public void configure() throws ConfigException {
        long configured = settings.getLong(Directives.MAX_MEMORY);
        long max = maxOf(memory.capacity());
        if (configured > max && (!budget.isContainer() || budget.maxDataBytes() > max)) {
            throw new ConfigException("this node reserved address space for at most " + max
                    + " bytes of data: restart it with the new maxmemory");
        }
        budget(budget);
    }

    /// The `used_memory` of INFO. Data buffered for lagging replicas beyond the backlog size does not count.
    /// Otherwise it would trigger evictions, whose DELs would grow that buffer further.
    public long usedBytes() {
        return memory.usedBytes()
                + Math.min(stream.allocatedBytes(), settings.getLong(Directives.REPL_BACKLOG_BYTES))
                + clientBytes;
    }

    /// The part of [#usedBytes] that counts towards `maxmemory`. Clients' buffers count only on a standalone server
    /// with a configured `maxmemory`, as in Redis. Elsewhere the [MemoryBudget] bounds them, so they cost no keys.
    public long countedBytes() {
        return usedBytes() - (evictsForClients ? 0 : clientBytes);
    }

    /// The effective `maxmemory`.
    public long maxBytes() {
        return maxBytes;
    }

    /// The value of the `maxmemory` directive; 0 if it is not set.
    public long configuredBytes() {
        return settings.getLong(Directives.MAX_MEMORY);
    }

    /// Whether `maxmemory-policy` allows eviction.
    boolean evictsKeys() {
        return EvictionPolicy.of(settings.get(Directives.MAX_MEMORY_POLICY)) != EvictionPolicy.NOEVICTION;
    }

    /// Whether memory use is over the limit, and eviction has not yet failed to lower it.
    public boolean awaitsEviction() {
        return evictsKeys() && isOverLimit() && !isFull;
    }

    /// The container's memory limit; 0 without one.
    public long containerLimitBytes() {
        return budget.isContainer() ? budget.limitBytes() : 0;
    }

    /// Whether writes are being rejected with -OOM. It stays true until 1% of `maxmemory` is free; otherwise it
    /// would flap, because a rejected client's buffers count as used memory only while it sends.
    public boolean isFull() {
        return isFull && isNearLimit();
    }

    private boolean isNearLimit() {
        return countedBytes() > maxBytes - maxBytes / 100
                || memory.compactedBytes() > dataLimitBytes() - dataLimitBytes() / 100;
    }

    /// Records whether eviction failed to bring memory use below `maxmemory`.
    public void full(boolean hasFailed) {
        isFull = hasFailed;
    }

    /// The limits for loading a snapshot or an AOF.
    public LoadMemoryBudget loadBudget() {
        long limit = configuredMaxMemory.isPresent() ? bytesOf(configuredMaxMemory.getAsLong()) : maxBytes;
        long max = Math.min(memory.capacity(), budget.loadBytes());
        return new LoadMemoryBudget(memory.usedBytes(), limit, max);
    }

    /// The memory used by all clients: buffers, queued transactions and stored names.
    long clientBytes() {
        return clientBytes;
    }

    /// Updates the total after a client's buffers changed size or the client disconnected.
    public void recount(Client client, boolean isGone) {
        clientBytes += client.recount(isGone);
    }

    /// Recounts all clients, since their output buffers may have drained.
    void recountClients() {
        clients.all().forEach(client -> recount(client, false));
    }

    /// Whether memory use is so high that keys must be evicted or writes rejected. Space that large values have
    /// allocated but not filled counts as used, since defragmentation cannot free it.
    public boolean isOverLimit() {
        return isOverLimitWith(0);
    }

    /// Whether [#isOverLimit] would be true with `moreBytes` of data.
    public boolean isOverLimitWith(long moreBytes) {
        return countedBytes() + moreBytes > maxBytes || memory.compactedBytes() + moreBytes > dataLimitBytes();
    }

    /// The most that can be added before [#isOverLimit] is true; negative if it already is.
    long bytesBelowLimit() {
        return Math.min(maxBytes - countedBytes(), dataLimitBytes() - memory.compactedBytes());
    }

    private long dataLimitBytes() {
        return Math.min(maxCompactedBytes, readableBytes() - budget.marginBytes());
    }

    /// The largest data set that leaves memory to read and to load the largest element.
    long readableBytes() {
        return budget.bytesBesideElement(memory.largestElementBytes());
    }

    /// How much more memory the process may use; negative if it is over its limit. Empty pages that the allocator
    /// has not yet returned to the OS count as free.
    public long freeBytes() {
        return budget.usableBytes() - memory.takenBytes() - processBytes;
    }

    /// The memory used for everything except keys and values.
    long otherBytes() {
        return processBytes;
    }

    /// The free memory above the level at which [MemoryPressure] starts to act; negative below that level.
    public long spareBytes() {
        return freeBytes() - budget.lowWaterBytes();
    }

    /// The kernel memory of all sockets in the process's cgroup; 0 without a cgroup v2 limit.
    public long socketBytes() {
        return process.socketBytes();
    }

    /// The limit for clients' sockets: their allowance, and half of the memory that is spare beyond it. The other half
    /// remains for large requests, snapshots, and growth between two measurements.
    public long socketLimitBytes() {
        long allowance = budget.socketAllowanceBytes();
        return allowance + Math.max(0, spareBytes() + socketBytes() - allowance) / 2;
    }

    /// Counts an upcoming heap or buffer allocation as used memory, until the next [#measure] reads the real usage.
    void reserved(long bytes) {
        processBytes += bytes;
    }

    /// Brings [#freeBytes] up to date.
    void measure() {
        memory.freeReleased();
        processBytes = process.usedBytes();
        process.limitHeapGrowth(Math.max(budget.marginBytes(), freeBytes()) / 2);
        if (maxCompactedBytes < usualCompactedBytes()) {
            maxCompactedBytes = Math.max(maxCompactedBytes, affordableDataBytes());
        }
    }

    /// Temporarily lowers the size limit of the data set, because the Java heap and buffers use too much memory.
    /// The limit rises again as they shrink. Sockets do not count, because closing clients frees them.
    void lowerDataLimit() {
        if (freeBytes() + socketBytes() < budget.marginBytes()) {
            maxCompactedBytes = affordableDataBytes();
        }
    }

    /// The largest data set that fits, given the memory that the rest of the process uses now. It leaves two
    /// reserves of `headroomBytes` each: one stays free, and one covers unavoidable fragmentation.
    private long affordableDataBytes() {
        return Math.min(
                usualCompactedBytes(),
                budget.usableBytes() - (processBytes - socketBytes()) - 2 * budget.headroomBytes());
    }

    /// Whether no memory is spare while a large value that no key owns is being received or sent.
    public boolean isShortDuringTransfer() {
        return spareBytes() < 0 && memory.detachedBytes() > 0;
    }

    /// Whether defragmentation is urgent: the memory lost to fragmentation is more than half as large as the free
    /// memory.
    public boolean isDefragUrgent() {
        return fragmentedBytes() * 2 > freeBytes();
    }

    /// Whether defragmentation could more than double the free memory.
    public boolean isMostlyFragmented() {
        return fragmentedBytes() > freeBytes();
    }

    long fragmentedBytes() {
        return memory.takenBytes() - memory.compactedBytes() - memory.detachedBytes();
    }

    /// The copy-on-write memory that the running snapshot, or one that begins now, may hold. It shrinks when the rest
    /// of the process grows.
    public long snapshotBudget() {
        return Math.max(0, memory.heldBySnapshot() + freeBytes() - budget.marginBytes());
    }

    long peakBytes() {
        notePeak();
        return peakBytes;
    }

    /// A breakdown of the current memory usage.
    public MemoryUsage usage(Keyspace keyspace, AofBuffer aofBuffer) {
        boolean hasReplicas = clients.all().stream().anyMatch(Client::isReplica);
        long backlogBytes =
                hasReplicas ? Math.min(stream.allocatedBytes(), stream.capacityBytes()) : stream.allocatedBytes();
        long tableBytes = 0;
        for (Database database : keyspace.databases()) {
            tableBytes += database.tableBytes() + database.expiryBytes();
        }
        return new MemoryUsage(
                usedBytes(),
                peakBytes(),
                startupBytes,
                backlogBytes,
                stream.allocatedBytes() - backlogBytes,
                clientBytes,
                aofBuffer.bytes(),
                tableBytes,
                memory.usedBytes(),
                memory.takenBytes() - memory.detachedBytes(),
                memory.residentBytes(),
                processBytes());
    }

    /// The RSS, or an estimate on systems other than Linux.
    private long processBytes() {
        long rss = KernelMemory.residentBytes();
        return rss > 0 ? rss : memory.residentBytes() + Runtime.getRuntime().totalMemory();
    }

    private void notePeak() {
        peakBytes = Math.max(peakBytes, usedBytes());
    }

    /// Refreshes the total client memory, the peak memory use, and the out-of-memory flag. Call periodically, after
    /// flushing client output.
    public void sample() {
        recountClients();
        notePeak();
        isFull = isFull();
    }
}
