package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.engine.port.AcceptedSocket;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.BooleanSupplier;

/// Keeps the process within its [MemoryBudget]. Large allocations are checked in advance, and total use is measured
/// every millisecond. When memory runs short, these steps run in order until enough is free:
///
/// 1. Free deleted values and run a GC. Meanwhile the [WriteThrottle] delays writes. If that is not enough, end an
///    expendable snapshot.
/// 2. Disconnect the clients with large buffers, and slow readers beyond the allowance of the [SocketBudget].
/// 3. Abort the running snapshot, which is retried later.
/// 4. Disconnect the replicas that are furthest behind.
/// 5. Disconnect the clients with small buffers.
/// 6. Evict keys or reject writes, even though `maxmemory` is not reached. Socket memory never causes this.
///
/// A reservation with [Priority#CLIENT] triggers only step 1 before it is refused. For a large argument, stalled
/// clients are disconnected too. The other priorities may trigger steps 1 to 5.
public final class MemoryPressure {
    private static final long MEASURE_NANOS = 1_000_000;

    /// A snapshot that holds less than this is not worth aborting.
    private static final long MIN_SNAPSHOT_BYTES = 256 * 1024;

    /// When memory is short, clients whose buffers reach this size are disconnected first. A normal client stays
    /// below it, even while the [WriteThrottle] delays its requests.
    static final long LARGE_CLIENT_BYTES = 2L * Connection.MAX_BYTES_AHEAD;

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
        /// @param isInCommand whether a command is running, which may be iterating over the clients
        /// @return whether any client was disconnected
        boolean closeLargest(long wantedBytes, long minBytes, boolean isInCommand);

        /// Disconnects stalled clients, largest first, until `wantedBytes` are freed. A client is stalled if it
        /// has stopped reading with `minBytes` in memory, or has stopped in the middle of a large request.
        default boolean closeLargestStuck(long wantedBytes, long minBytes) {
            return false;
        }

        /// Updates which clients have much unread output, and whether they are reading it.
        default void sampleReaders() {}

        /// The memory that those clients will free by reading.
        default long drainingBytes() {
            return 0;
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

    private final SocketBudget sockets;
    private final DefragBackoff defragBackoff;
    private final Clock clock;
    private Clients clients = (_, _, _) -> false;
    private BooleanSupplier dropLaggingReplica = () -> false;

    private boolean hasClosedClients;
    private long nextMeasureNanos;
    private long nextDefragNanos;
    private long nextForcedNanos;

    public MemoryPressure(MemoryUse use, Keyspace keyspace, WriteThrottle throttle, Clock clock) {
        this.clock = clock;
        this.nextForcedNanos = clock.nanos();
        this.use = use;
        this.keyspace = keyspace;
        this.memory = keyspace.memory();
        this.throttle = throttle;

        this.nextMeasureNanos = clock.nanos();
        this.nextDefragNanos = clock.nanos();
        this.defragBackoff = new DefragBackoff(clock.nanos());
        this.sockets = new SocketBudget(use, this::reset, clock.nanos());
    }

    public SocketBudget sockets() {
        return sockets;
    }

    /// Sets how clients are disconnected to free memory.
    public void connect(Clients closer) {
        clients = closer;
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
        defragBackoff.observe(memory.takenBytes());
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
        beginDefrag(nowNanos);
        if (isFreeingForWrite()) {
            return;
        }
        if (!recover(use.budget().marginBytes(), toleratedBytes(), false)) {
            // An I/O thread frees the buffers of a closed client only later, so the next round may find enough.
            if (!hasClosedClients) {
                use.lowerDataLimit();
            }
            nextMeasureNanos = nowNanos + RETRY_NANOS;
        } else if (use.freeBytes() < use.budget().marginBytes()) {
            nextMeasureNanos = nowNanos + TOLERATING_NANOS;
        }
    }

    private void beginDefrag(long nowNanos) {
        if (!keyspace.isCompacting() && defragBackoff.allowsPass(memory.takenBytes(), nowNanos)) {
            keyspace.beginCompaction(true);
            if (keyspace.isCompacting()) {
                defragBackoff.passBegan(memory.takenBytes());
            }
        }
    }

    /// Whether eviction and defragmentation for a waiting write will soon restore the margin. The largest client, which
    /// would be closed for it, is mostly the one that waits.
    private boolean isFreeingForWrite() {
        return throttle.demand().bytes() > 0
                && !memory.hasSnapshot()
                && use.freeBytes() >= use.budget().marginBytes() / 4;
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

    // ---- Freeing memory for a reservation

    /// Frees `bytes` by the steps that the priority allows.
    ///
    /// @param isLarge whether the margin should stay free too
    boolean obtain(long bytes, boolean isLarge, Priority priority) {
        if (isPlentiful(bytes)) {
            return true;
        }
        return isConceivable(bytes)
                && switch (priority) {
                    case CLIENT -> obtainForClient(bytes, isLarge);
                    case ATOMIC ->
                        obtainForCommand(bytes, isLarge ? use.budget().marginBytes() : 0);
                    case STREAM -> obtainForStream(bytes);
                };
    }

    /// False if the data leaves too little even without any buffer, so that no client is closed in vain.
    private boolean isConceivable(long bytes) {
        return bytes <= use.budget().usableBytes() - (keyspace.hasPendingLazyFree() ? 0 : memory.compactedBytes());
    }

    private boolean obtainForCommand(long bytes, long marginBytes) {
        return reclaim(bytes + marginBytes, true) || recover(bytes + marginBytes / 2, 0, true);
    }

    /// Whether `bytes` are spare, after a GC if that is likely to free much.
    boolean hasSpare(long bytes) {
        long wanted = bytes + use.budget().lowWaterBytes();
        return isPlentiful(bytes)
                || isFree(wanted)
                || (use.process().reclaimableBytes() > use.budget().lowWaterBytes() && reclaim(wanted, false));
    }

    /// Disconnects stalled clients. Their buffers can leave too little memory for any large write, yet not so little
    /// that a poll disconnects them.
    boolean closeStalledFor(long bytes) {
        return isConceivable(bytes)
                && (clients.closeLargestStuck(bytes, LARGE_CLIENT_BYTES) || sockets.closeSlowReaders())
                && reclaim(bytes, true);
    }

    /// Must be called before the first [#awaitsReaders] for an argument.
    void findReadersFor(long bytes) {
        use.measure();
        if (!isPlentiful(bytes)) {
            clients.sampleReaders();
        }
    }

    /// Whether a large argument lacks memory while clients are reading large replies.
    boolean awaitsReaders(long bytes) {
        return use.freeBytes() < bytes + use.budget().marginBytes()
                && isConceivable(bytes)
                && clients.drainingBytes() > 0;
    }

    boolean closeClientsFor(long bytes, Priority priority) {
        return clients.closeLargest(bytes, SMALL_CLIENT_BYTES, priority == Priority.ATOMIC);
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
        return reclaim(wanted, isForced)
                || repeat(memory::endExpendableSnapshot, wanted)
                || (!yieldsToSnapshot && endSnapshotFor(wanted));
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
        return reclaim(wanted, true)
                || defragment(wanted)
                || recover(wanted, 0, false)
                || defragment(wanted)
                || isFree(bytes);
    }

    // ---- Freeing memory during a shortage

    /// @param toleratedBytes a shortage that is worth closing only slow readers and large clients
    private boolean recover(long bytes, long toleratedBytes, boolean isInCommand) {
        return reclaim(bytes, bytes > use.budget().marginBytes())
                || repeat(memory::endExpendableSnapshot, bytes)
                || repeat(sockets::closeSlowReaders, bytes)
                || repeat(() -> closeLargest(bytes - use.freeBytes(), LARGE_CLIENT_BYTES, isInCommand), bytes)
                || use.freeBytes() >= bytes - toleratedBytes
                || repeat(this::endSnapshot, bytes)
                || repeat(dropLaggingReplica, bytes)
                || repeat(() -> closeLargest(bytes - use.freeBytes(), SMALL_CLIENT_BYTES, isInCommand), bytes);
    }

    private boolean closeLargest(long wantedBytes, long minBytes, boolean isInCommand) {
        boolean hasClosed =
                clients.closeLargest(wantedBytes, minBytes, isInCommand) || sockets.closeLargest(wantedBytes, minBytes);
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
    boolean reclaim(long bytes, boolean isForced) {
        if (isFree(bytes)) {
            return true;
        }
        while (use.freeBytes() < bytes && !memory.hasSnapshot() && lazyFreeStep()) {
            // during a snapshot, freed memory would stay in use
        }
        if (use.freeBytes() < bytes) {
            use.process().shrink(isForced);
        }
        return isFree(bytes);
    }

    /// Frees part of the deleted keys and values, and returns whether there were any.
    boolean lazyFreeStep() {
        boolean isPending = keyspace.hasPendingLazyFree();
        if (isPending) {
            keyspace.lazyFreeStepDuringCommand();
        }
        return isPending;
    }

    private boolean endSnapshotFor(long bytes) {
        return use.freeBytes() + memory.heldBySnapshot() >= bytes && repeat(this::endSnapshot, bytes);
    }

    /// Aborts the running snapshot to free its copy-on-write memory. A snapshot that uses almost none keeps
    /// running, so that a node that is out of memory can still save.
    private boolean endSnapshot() {
        boolean helps = memory.heldBySnapshot() >= MIN_SNAPSHOT_BYTES;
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
    boolean isPlentiful(long bytes) {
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
}
