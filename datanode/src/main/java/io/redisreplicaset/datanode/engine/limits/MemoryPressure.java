package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.engine.port.AcceptedSocket;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.heap.JavaHeap;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Keeps the process within its [MemoryBudget]. Large allocations are checked in advance, and total use is measured
/// every millisecond. When memory runs short, these steps run in order until enough is free:
///
/// 1. Free deleted values and run a GC. Meanwhile the [WriteThrottle] delays writes.
/// 2. Disconnect the clients with large buffers, and slow readers beyond the allowance of the [SocketBudget].
/// 3. Abort the running snapshot, which is retried later.
/// 4. Disconnect the replicas that are furthest behind.
/// 5. Disconnect the clients with small buffers.
/// 6. Evict keys or reject writes, even though `maxmemory` is not reached. Socket memory never causes this.
///
/// A large client request triggers only step 1 before it is rejected. If it has a large argument, stalled clients are
/// disconnected too. Replication and data loading matter more, and may trigger steps 1 to 5.
public final class MemoryPressure implements Memory.Guard {
    private static final long MEASURE_NANOS = 1_000_000;

    /// Allocations of at least this size must leave a safety margin of memory free. For writes, see [#isLargeWrite].
    private static final long LARGE_BYTES = 256 * 1024;

    /// When memory is short, clients whose buffers reach this size are disconnected first. A normal client stays
    /// below it, even while the [WriteThrottle] delays its requests.
    private static final long LARGE_CLIENT_BYTES = 2L * Connection.MAX_BYTES_AHEAD;

    private static final long SMALL_CLIENT_BYTES = 16 * 1024;

    /// The backoff after failing to recover enough memory. An immediate retry would only waste main thread time.
    private static final long RETRY_NANOS = 100_000_000;

    /// The interval between polls while a shortage is tolerated, because each of them scans all clients.
    private static final long TOLERATING_NANOS = 10_000_000;

    /// The time that I/O threads get to close sockets, before a snapshot or a replica is given up for the same memory.
    private static final long CLOSING_NANOS = 10_000_000;

    /// Clients force at most one garbage collection in this time, or a pipeline of large reads would cause thousands.
    private static final long FORCED_PAUSE_NANOS = 500_000_000;

    /// Disconnects clients to free their buffers.
    interface Clients {
        /// Disconnects the largest clients that use at least `minBytes` each, until `wantedBytes` are freed.
        ///
        /// @return whether any client was disconnected
        boolean closeLargest(long wantedBytes, long minBytes);

        /// Disconnects stalled clients, largest first, until `wantedBytes` are freed. A client is stalled if it
        /// has `minBytes` of unread output, or has stopped in the middle of sending a large request.
        default boolean closeLargestStuck(long wantedBytes, long minBytes) {
            return false;
        }

        /// Disconnects a client to free the kernel memory of its socket.
        default void reset(AcceptedSocket socket, long kernelBytes) {
            socket.reset();
        }
    }

    private final MemoryUse use;
    private final Keyspace keyspace;
    private final Memory memory;
    private final WriteThrottle throttle;
    private final FreeHeap heap;
    private final ScriptHeap scriptHeap;
    private final SocketBudget sockets;
    private final Clock clock;
    private Clients clients = (_, _) -> false;
    private BooleanSupplier dropLaggingReplica = () -> false;
    private BooleanSupplier isApplyingOrLoading = () -> false;
    private boolean hasClosedClients;
    private long nextMeasureNanos;
    private long nextDefragNanos;
    private long nextForcedNanos;

    public MemoryPressure(MemoryUse use, Keyspace keyspace, WriteThrottle throttle, JavaHeap heap, Clock clock) {
        this.clock = clock;
        this.nextForcedNanos = clock.nanos();
        this.use = use;
        this.keyspace = keyspace;
        this.memory = keyspace.memory();
        this.throttle = throttle;
        this.heap = new FreeHeap(heap);
        this.scriptHeap = new ScriptHeap(heap);
        this.nextMeasureNanos = clock.nanos();
        this.nextDefragNanos = clock.nanos();
        this.sockets = new SocketBudget(use, this::reset, clock.nanos());
    }

    public SocketBudget sockets() {
        return sockets;
    }

    /// Starts guarding allocations, and sets how clients are disconnected to free memory.
    ///
    /// @param outranksClients whether the node is applying replicated writes or loading data. Clients may be
    ///     disconnected to free memory for that work
    public void connect(Clients closer, BooleanSupplier outranksClients) {
        clients = closer;
        isApplyingOrLoading = outranksClients;
        memory.guard(this);
    }

    /// Sets the callback that frees memory by disconnecting a lagging replica.
    ///
    /// @param dropper disconnects the replica that is furthest beyond the backlog, and returns false if there is
    ///     none
    public void dropsReplicasBy(BooleanSupplier dropper) {
        dropLaggingReplica = dropper;
    }

    /// Measures memory use, at most once per millisecond, and frees memory if it is short. Must be called between
    /// commands.
    public void poll(long nowNanos) {
        if (nowNanos - nextMeasureNanos < 0) {
            return;
        }
        nextMeasureNanos = nowNanos + MEASURE_NANOS;
        boolean isEnough = reclaim(use.budget().lowWaterBytes(), false);
        boolean hasWaited = hasClosedClients;
        hasClosedClients = false;
        sockets.poll(nowNanos);
        if (isEnough) {
            return;
        }
        if (use.freeBytes() < use.budget().marginBytes()
                && !hasWaited
                && (sockets.closeSlowReaders() || hasClosedClients)) {
            nextMeasureNanos = nowNanos + CLOSING_NANOS;
            use.process().expireSocketBytes();
            return;
        }
        keyspace.beginCompaction(true);

        if (!recover(use.budget().marginBytes(), toleratedBytes())) {
            // An I/O thread frees the buffers of a closed client only later, so the next round may find enough.
            if (!hasClosedClients) {
                use.lowerDataLimit();
            }
            nextMeasureNanos = nowNanos + RETRY_NANOS;
        } else if (use.freeBytes() < use.budget().marginBytes()) {
            nextMeasureNanos = nowNanos + TOLERATING_NANOS;
        }
    }

    /// How much of the margin may stay in use, because waiting frees it at less cost than a snapshot or a replica.
    private long toleratedBytes() {
        return Math.min(use.process().transientBytes(), use.budget().marginBytes() / 4 * 3);
    }

    /// Takes memory back for a snapshot that writes are waiting for: garbage, and if none is left, the buffers of
    /// stalled clients. Must be called between commands.
    public void reclaimForSnapshot() {
        if (use.process().reclaimableBytes() > Math.max(use.budget().marginBytes(), use.spareBytes() / 4)) {
            use.process().shrink(false);
            use.measure();
        }
        if (use.spareBytes() < 0 && throttle.protectsSnapshot()) {
            clients.closeLargestStuck(-use.spareBytes(), LARGE_CLIENT_BYTES);
        }
    }

    // ---- Checking whether the data set may grow

    @Override
    public boolean extendsSnapshotBudget() {
        return throttle.protectsSnapshot() && use.freeBytes() > 0;
    }

    @Override
    public boolean affords(long bytes) {
        if (!isWithinCeiling(bytes)) {
            return false;
        }
        if (isPlentiful(bytes)) {
            return true;
        }
        return isApplyingOrLoading.getAsBoolean() ? recover(bytes) : obtainForClient(bytes, isLargeWrite(bytes));
    }

    /// Unless a snapshot depends on the margin, writes of medium size may use it too. The next poll restores it by
    /// closing slow readers.
    private boolean isLargeWrite(long bytes) {
        return bytes >= (throttle.protectsSnapshot() ? LARGE_BYTES : SnapshotThrottle.LARGE_BYTES);
    }

    /// Whether the data set may grow by `moreBytes`. Always true for replicated writes, which the master has
    /// already checked, and while loading an RDB or AOF, which has its own higher limit.
    public boolean isWithinCeiling(long moreBytes) {
        return memory.compactedBytes() + moreBytes <= use.budget().ceilingBytes() || isApplyingOrLoading.getAsBoolean();
    }

    // ---- Reserving memory for clients and scripts

    /// Reserves memory on the heap or in a buffer. It closes no connection, so any code may call it.
    public boolean reserve(long bytes) {
        boolean fits = isPlentiful(bytes) || obtainForClient(bytes);
        if (fits) {
            use.reserved(bytes);
        }
        return fits;
    }

    public boolean reserveHeap(long bytes) {
        return heap.has(bytes) && reserve(bytes);
    }

    public boolean reserveHeapForRequests(long bytes) {
        return heap.hasForRequests(bytes) && reserve(bytes);
    }

    /// How much of `wantedBytes` a command may allocate on the heap without another check. Memory that could be
    /// freed by a GC or by aborting the running snapshot counts as available.
    long obtainableBytes(long wantedBytes) {
        long obtainable =
                use.freeBytes() + memory.heldBySnapshot() + use.process().reclaimableBytes();
        return Math.min(wantedBytes, Math.max(obtainable, use.budget().marginBytes()));
    }

    /// Returns how much memory a script may allocate before it must ask again: at least `wantedBytes`, or 0 if
    /// they are not available.
    public long grantToScript(long wantedBytes) {
        long offeredBytes = scriptHeap.grant(wantedBytes);
        use.measure();
        return offeredBytes >= wantedBytes && reserve(wantedBytes)
                ? Math.clamp(use.freeBytes() / 4, wantedBytes, offeredBytes)
                : 0;
    }

    /// Must be called when a script, a function or the loading of a library has ended.
    public void scriptIsOver() {
        scriptHeap.scriptIsOver();
    }

    /// Allocates off-heap memory for a large request argument.
    ///
    /// @param earlierBytes the size of the request's earlier off-heap arguments
    /// @return the off-heap buffer, or null if memory is short
    public @Nullable SharedBytes allocateArgument(int length, long earlierBytes) {
        if (earlierBytes + length > use.bufferLimits().requestBytes()) {
            return null;
        }
        SharedBytes bytes = allocateForClient(length);
        // If the allocation failed, disconnect stalled clients and retry. Their buffers can leave too little memory for
        // any large write, yet not so little that the regular cleanup disconnects them.
        return bytes == null
                        && (clients.closeLargestStuck(length, LARGE_CLIENT_BYTES) || sockets.closeSlowReaders())
                        && reclaim(length, true)
                ? allocateForClient(length)
                : bytes;
    }

    public @Nullable SharedBytes allocateForClient(int length) {
        memory.freeReleased();
        boolean isWithinCap =
                memory.detachedBytes() + length <= use.bufferLimits().detachedBytes();
        return isWithinCap && obtainForClient(length) ? allocate(length) : null;
    }

    private boolean obtainForClient(long bytes) {
        return obtainForClient(bytes, bytes >= LARGE_BYTES);
    }

    /// @param isLarge whether the allocation must leave the margin free
    private boolean obtainForClient(long bytes, boolean isLarge) {
        boolean yieldsToSnapshot = isLarge && throttle.protectsSnapshot();
        // With a single margin left, the next small allocation would abort the snapshot.
        int margins = yieldsToSnapshot ? 2 : 1;
        long wanted = isLarge ? bytes + margins * use.budget().marginBytes() : bytes;
        if (isFree(wanted)) {
            return true;
        }
        boolean isForced = isLarge && clock.nanos() - nextForcedNanos >= 0;
        if (isForced) {
            nextForcedNanos = clock.nanos() + FORCED_PAUSE_NANOS;
        }
        return reclaim(wanted, isForced) || (!yieldsToSnapshot && endSnapshotFor(wanted));
    }

    // ---- Reserving memory for the replication stream and the AOF

    /// Allocates off-heap memory for a large argument from the replication stream or the AOF, disconnecting clients
    /// if needed. Must be called between commands.
    ///
    /// @return null only if the data set itself leaves no memory for it
    public @Nullable SharedBytes allocateForStream(int length) {
        return obtainForStream(length) ? allocate(length) : null;
    }

    /// Frees heap for a replicated command, disconnecting clients if needed. Must be called between commands.
    public void clearHeapForStream(long bytes) {
        boolean _ = reserveHeapForStream(bytes, 0);
    }

    /// Like [#clearHeapForStream], and returns whether the memory is available.
    ///
    /// @param copyBytes further short-lived copies, which may use the heap's reserve
    public boolean reserveHeapForStream(long bytes, long copyBytes) {
        long total = bytes + copyBytes;
        boolean hasHeap = heap.hasForStream(total);
        while (!hasHeap && clients.closeLargest(total, SMALL_CLIENT_BYTES)) {
            hasHeap = heap.hasForStream(total);
        }
        // The master had a margin free. Borrowing another from the JVM's reserve covers a JIT compilation here.
        long borrowed = Math.min(copyBytes, use.budget().marginBytes());
        boolean hasMemory = isPlentiful(total) || obtainForStream(total) || isFree(total - borrowed);
        boolean fits = hasMemory && (hasHeap || heap.has(bytes));
        if (fits) {
            use.reserved(bytes);
        }
        return fits;
    }

    /// Defragments synchronously if memory is low, because replicated commands cannot wait for background
    /// defragmentation.
    public void beforeStreamCommand(long nowNanos) {
        if (use.freeBytes() < use.budget().lowWaterBytes() && nowNanos - nextDefragNanos >= 0) {
            nextDefragNanos = nowNanos + RETRY_NANOS;
            boolean _ = reclaim(use.budget().lowWaterBytes(), false)
                    || defragment(use.budget().lowWaterBytes());
        }
    }

    private boolean obtainForStream(long bytes) {
        long wanted = bytes + use.budget().marginBytes();
        // Defragmentation is tried twice: it cannot run during a snapshot, and `recover` may abort that snapshot.
        return reclaim(wanted, true) || defragment(wanted) || recover(wanted) || defragment(wanted) || isFree(bytes);
    }

    // ---- Freeing memory during a shortage

    private boolean recover(long bytes) {
        return recover(bytes, 0);
    }

    /// @param toleratedBytes a shortage that is worth closing only slow readers and large clients
    private boolean recover(long bytes, long toleratedBytes) {
        return reclaim(bytes, bytes > use.budget().marginBytes())
                || repeat(sockets::closeSlowReaders, bytes)
                || repeat(() -> closeLargest(bytes - use.freeBytes(), LARGE_CLIENT_BYTES), bytes)
                || use.freeBytes() >= bytes - toleratedBytes
                || repeat(this::endSnapshot, bytes)
                || repeat(dropLaggingReplica, bytes)
                || repeat(() -> closeLargest(bytes - use.freeBytes(), SMALL_CLIENT_BYTES), bytes);
    }

    private boolean closeLargest(long wantedBytes, long minBytes) {
        boolean hasClosed = clients.closeLargest(wantedBytes, minBytes) || sockets.closeLargest(wantedBytes, minBytes);
        hasClosedClients |= hasClosed;
        return hasClosed;
    }

    private void reset(AcceptedSocket socket, long kernelBytes) {
        hasClosedClients = true;
        clients.reset(socket, kernelBytes);
    }

    /// Repeats a recovery step until `bytes` are free or the step can free no more.
    private boolean repeat(BooleanSupplier step, long bytes) {
        while (step.getAsBoolean()) {
            if (reclaim(bytes, true)) {
                return true;
            }
        }
        return false;
    }

    /// Runs pending lazy frees, then a GC if needed, and returns whether `bytes` are free.
    private boolean reclaim(long bytes, boolean isForced) {
        if (isFree(bytes)) {
            return true;
        }
        while (use.freeBytes() < bytes && keyspace.hasPendingLazyFree() && !memory.hasSnapshot()) {
            keyspace.lazyFreeStepDuringCommand();
        }
        if (use.freeBytes() < bytes) {
            use.process().shrink(isForced);
        }
        return isFree(bytes);
    }

    private boolean endSnapshotFor(long bytes) {
        return use.freeBytes() + memory.heldBySnapshot() >= bytes && repeat(this::endSnapshot, bytes);
    }

    /// Aborts the running snapshot to free its copy-on-write memory. A snapshot that uses almost none keeps
    /// running, so that a node that is out of memory can still save.
    private boolean endSnapshot() {
        boolean helps = memory.heldBySnapshot() >= LARGE_BYTES;
        if (helps) {
            memory.abortSnapshot();
        }
        return helps;
    }

    private boolean defragment(long bytes) {
        keyspace.beginCompaction(true);
        while (keyspace.isCompacting() && !memory.hasSnapshot() && use.freeBytes() < bytes) {
            keyspace.compact();
        }
        return isFree(bytes);
    }

    /// Whether so much memory was free at the last measurement that `bytes` can be allocated without measuring again.
    private boolean isPlentiful(long bytes) {
        return use.freeBytes() - memory.idleBytes() >= bytes + use.budget().lowWaterBytes();
    }

    /// Measures whether `bytes` are free, returning the store's idle pages to the OS as needed.
    private boolean isFree(long bytes) {
        use.measure();
        while (use.freeBytes() - memory.idleBytes() < bytes && memory.needsPurge()) {
            memory.purge();
        }
        return use.freeBytes() >= bytes;
    }

    private @Nullable SharedBytes allocate(int length) {
        try {
            return keyspace.allocateDetached(length);
        } catch (MemoryRefusedException _) {
            return null;
        }
    }
}
