package io.redisreplicaset.datanode.server.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.BufferLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.linux.ProcessLimit;
import io.redisreplicaset.datanode.memory.Memory;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/// Tracks the memory limit of the machine or container. A pod's limit can change while it runs.
public final class SystemMemory implements EventLoopTask {
    private static final long POLL_NANOS = 10_000_000_000L;

    /// The memory reserved for data on non-Linux systems if `maxmemory` is not set. On those systems, reserved
    /// memory occupies RAM even while unused.
    private static final long DEFAULT_ARENA_BYTES = 256L << 20;

    /// Extra memory reserved on top of `maxmemory` on non-Linux systems. It covers the allocator's partly filled
    /// blocks, fragmentation, and the free space that a command needs to run.
    private static final long ARENA_SPARE_BYTES = 32L << 20;

    /// The heap bytes used by an idle plaintext connection with a short client name.
    private static final long PLAIN_CLIENT_BYTES = 2560;

    private static final long TLS_CLIENT_BYTES = 10 * 1024;

    /// Below this memory limit, the minimum heap, the minimum buffers and the JVM leave nothing for data.
    private static final long MIN_SYSTEM_MIB = 200;

    private final MemoryUse use;
    private final Supplier<MemoryBudget> present;
    private long nextPollNanos;

    public SystemMemory(MemoryUse use, long nowNanos) {
        this(use, nowNanos, SystemMemory::budget);
        use.bufferLimits(bufferLimits());
    }

    /// @param present computes the memory budget from the container's or machine's current memory limit
    SystemMemory(MemoryUse use, long nowNanos, Supplier<MemoryBudget> present) {
        this.use = use;
        this.present = present;
        this.nextPollNanos = nowNanos + POLL_NANOS;
        use.budget(present.get());
    }

    /// Checks the settings against this process's memory limit, and lowers `maxclients` to fit.
    ///
    /// @throws ConfigException the limit is too small for the replication backlog or for the process itself
    public static void fit(Settings settings, NodeLog log) throws ConfigException {
        BufferLimits buffers = bufferLimits();
        MemoryBudget budget = budget();
        requireEnough(budget.limitBytes());
        long backlog = settings.getLong(Directives.REPL_BACKLOG_BYTES);
        if (backlog > buffers.outputBytes()) {
            throw new ConfigException("repl-backlog-size: expected at most " + buffers.outputBytes() + " bytes, got "
                    + backlog + ". Lower it, or raise " + ErrorReply.MEMORY_LIMIT);
        }
        long configured = settings.getLong(Directives.MAX_MEMORY);
        long maxBytes = budget.maxMemoryFor(configured);
        if (configured > maxBytes) {
            log.warning("maxmemory " + configured + " does not fit, and is capped at " + maxBytes + ". Raise "
                    + ErrorReply.MEMORY_LIMIT + " to " + MemoryBudget.limitMibFor(configured) + "Mi");
        }
        // The replication backlog counts towards `maxmemory`, and a node in a replica set always has one. Reject a
        // backlog size that would leave no memory for keys.
        if (backlog >= maxBytes && !settings.get(Directives.REPLICASET_ID).isEmpty()) {
            throw new ConfigException("repl-backlog-size: expected less than maxmemory, towards which it counts ("
                    + maxBytes + " bytes), got " + backlog);
        }

        fitClients(settings, log);
    }

    /// Lowers `maxclients` to fit the heap, as Redis does for the file descriptor limit.
    public static void fitClients(Settings settings, NodeLog log) {
        long max = maxClients(settings);
        if (settings.getLong(Directives.MAX_CLIENTS) > max) {
            log.notice("maxclients is " + max + ": for more " + connections(settings) + ", raise "
                    + ErrorReply.MEMORY_LIMIT);
            settings.set(Directives.MAX_CLIENTS, max);
        }
    }

    /// Checks that the heap is large enough for `maxclients` connections.
    ///
    /// @throws ConfigException `maxclients` is more than the heap holds
    public static void requireHeapForClients(Settings settings) throws ConfigException {
        long max = maxClients(settings);
        long wanted = settings.getLong(Directives.MAX_CLIENTS);
        if (wanted > max) {
            throw new ConfigException("the heap holds at most " + max + " " + connections(settings) + ", got " + wanted
                    + ". Raise " + ErrorReply.MEMORY_LIMIT);
        }
    }

    /// All connections together may take a quarter of the heap.
    private static long maxClients(Settings settings) {
        return HeapSize.NOMINAL_BYTES / 4 / (takesTls(settings) ? TLS_CLIENT_BYTES : PLAIN_CLIENT_BYTES);
    }

    private static String connections(Settings settings) {
        return takesTls(settings) ? "connections with TLS" : "connections";
    }

    private static boolean takesTls(Settings settings) {
        return settings.getLong(Directives.TLS_PORT) != 0 || ReplicaSetTlsMode.of(settings) != ReplicaSetTlsMode.NO;
    }

    /// Rejects a memory limit that is too low at startup. Otherwise the node would be OOM-killed later, when it holds
    /// data.
    static void requireEnough(long systemBytes) throws ConfigException {
        if (systemBytes < MIN_SYSTEM_MIB << 20) {
            throw new ConfigException(
                    "memory limit: expected at least " + MIN_SYSTEM_MIB + " MiB, got " + (systemBytes >> 20) + " MiB");
        }
    }

    @Override
    public void tick(long nowNanos) {
        if (nowNanos - nextPollNanos >= 0) {
            nextPollNanos = nowNanos + POLL_NANOS;
            use.budget(present.get());
        }
    }

    private static MemoryBudget budget() {
        long limit = ProcessLimit.bytes();
        return ProcessLimit.isOwn() ? MemoryBudget.ofContainer(limit) : MemoryBudget.ofMachine(limit, bufferLimits());
    }

    public static BufferLimits bufferLimits() {
        long heapBytes = HeapSize.NOMINAL_BYTES;
        String option = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("MaxDirectMemorySize")
                .getValue();
        long bufferBytes = Long.parseLong(option);
        return new BufferLimits(heapBytes, bufferBytes == 0 ? heapBytes : bufferBytes);
    }

    /// Reserves the off-heap memory for the data.
    ///
    /// @throws ConfigException `maxmemory` exceeds the maximum capacity of a node
    public static Memory reserve(Settings settings) throws ConfigException {
        long configured = settings.getLong(Directives.MAX_MEMORY);
        long max = MemoryUse.maxOf(Memory.MAX_CAPACITY);
        if (configured > max) {
            throw new ConfigException("maxmemory: one node holds at most " + max + " bytes, got " + configured);
        }
        if (!Memory.costsOnlyWhatIsWritten()) {
            return Memory.reserve(configured == 0 ? DEFAULT_ARENA_BYTES : configured / 3 * 4 + ARENA_SPARE_BYTES);
        }
        long wanted = configured == 0 ? budget().defaultDataBytes() : configured;
        return Memory.reserve(
                wanted > MemoryUse.maxOf(Memory.DEFAULT_CAPACITY) ? Memory.MAX_CAPACITY : Memory.DEFAULT_CAPACITY);
    }
}
