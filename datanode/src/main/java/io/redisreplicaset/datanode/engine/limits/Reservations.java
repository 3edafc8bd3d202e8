package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.heap.JavaHeap;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The one place where work asks for memory: for data, heap objects and buffers. Nothing has a share of its own. A
/// reservation succeeds if [MemoryPressure] can free that much of the [MemoryBudget] at its [Priority].
public final class Reservations implements BufferMemory, Memory.Guard {
    /// A reservation of at least this size must leave the safety margin free.
    static final long LARGE_BYTES = 256 * 1024;

    private final MemoryUse use;
    private final MemoryPressure pressure;
    private final WriteThrottle throttle;
    private final ChunkAllocator chunks;
    private final Memory memory;
    private final JavaHeap heap;
    private final HeapCap heapCap;
    private final ScriptHeap scriptHeap;
    private final AtomicWork work = new AtomicWork();
    private final WriteAttempt attempt;
    private BooleanSupplier isApplying = () -> false;
    private BooleanSupplier isLoading = () -> false;

    /// The heap's smallest size during the running script.
    private long heapBeforeScriptBytes = Long.MAX_VALUE;

    private boolean hasReservedLargeHeap;

    public Reservations(
            MemoryUse use,
            MemoryPressure pressure,
            WriteThrottle throttle,
            ChunkAllocator chunks,
            Memory memory,
            JavaHeap heap) {
        this.use = use;
        this.pressure = pressure;
        this.throttle = throttle;
        this.chunks = chunks;
        this.memory = memory;
        this.heap = heap;
        this.heapCap = new HeapCap(heap);
        this.scriptHeap = new ScriptHeap(heap);
        this.attempt = new WriteAttempt(use, memory, throttle.waits());
    }

    /// Starts guarding the growth of the data set.
    ///
    /// @param applying whether the running command is from the replication stream or the AOF
    /// @param loading whether a data set is being loaded
    public void connect(BooleanSupplier applying, BooleanSupplier loading) {
        isApplying = applying;
        isLoading = loading;
        memory.guard(this);
    }

    public AtomicWork work() {
        return work;
    }

    public WriteAttempt attempt() {
        return attempt;
    }

    private Priority priority() {
        return work.hasWritten() || isApplying.getAsBoolean() ? Priority.ATOMIC : Priority.CLIENT;
    }

    /// Must be called after each request, whose heap objects are then garbage.
    public void endRequest() {
        work.reset();
        attempt.end();
        if (hasReservedLargeHeap) {
            hasReservedLargeHeap = false;
            use.process().expectGarbage();
        }
    }

    // ---- Data

    @Override
    public boolean extendsSnapshotBudget() {
        return throttle.protectsSnapshot() && use.freeBytes() > 0;
    }

    @Override
    public boolean affords(long bytes) {
        return isWithinCeiling(bytes)
                && (pressure.isPlentiful(bytes) || obtainForData(bytes) || recordRefusal(bytes, 0));
    }

    /// Records what the running request has lacked, and returns false. No key is evicted for a read.
    private boolean recordRefusal(long dataBytes, long heapBytes) {
        if (!work.isReading()) {
            attempt.lacked(dataBytes, heapBytes);
        }
        return false;
    }

    /// Unless a snapshot depends on the margin, writes of medium size may use it too. The next poll restores it by
    /// closing slow readers.
    private boolean obtainForData(long bytes) {
        if (priority() == Priority.ATOMIC || isLoading.getAsBoolean()) {
            // Nothing restores the margin during a long script or transaction, so that must leave it.
            boolean hasGrownMuch =
                    work.hasWritten() && memory.compactedBytes() + bytes - work.initialDataBytes() > smallGrowthBytes();
            return pressure.obtain(bytes, hasGrownMuch, Priority.ATOMIC);
        }
        // A value that grows in small steps could take the whole margin, and the next poll would close clients.
        long writeBytes = attempt.isRepeatable() ? attempt.addedDataBytes() + bytes : bytes;
        return pressure.obtain(
                bytes,
                writeBytes >= (throttle.protectsSnapshot() ? LARGE_BYTES : SnapshotThrottle.LARGE_BYTES),
                Priority.CLIENT);
    }

    /// Whether the data set may grow by `moreBytes`. Always true for replicated writes, which the master has
    /// already checked, and while loading an RDB or AOF, which has its own higher limit.
    public boolean isWithinCeiling(long moreBytes) {
        return fitsBelow(
                work.hasWritten()
                        ? Math.max(use.budget().atomicCeilingBytes(), work.initialDataBytes() + smallGrowthBytes())
                        : use.budget().ceilingBytes(),
                moreBytes);
    }

    /// Deleted keys count until they are freed, so this frees them before it refuses.
    private boolean fitsBelow(long ceilingBytes, long moreBytes) {
        while (memory.compactedBytes() + moreBytes > Math.min(ceilingBytes, use.readableBytes())) {
            if (isApplying.getAsBoolean() || isLoading.getAsBoolean()) {
                return true;
            }
            if (moreBytes > ceilingBytes || !pressure.lazyFreeStep()) {
                return recordRefusal(moreBytes, 0);
            }
        }
        return true;
    }

    /// Any script or transaction that has begun may add this much. Workers can then drain a queue that a large script
    /// has grown to the ceiling.
    private long smallGrowthBytes() {
        return use.budget().marginBytes() / 8;
    }

    /// Whether a script that adds little to the data set could finish.
    public boolean mayBeginScript() {
        return fitsBelow(use.budget().loadBytes(), 2 * smallGrowthBytes());
    }

    /// Whether a transaction that adds `bytes` to the data set could finish.
    public boolean mayAddAtomically(long bytes) {
        return fitsBelow(use.budget().atomicCeilingBytes(), bytes);
    }

    /// Whether an element of this size could be read and loaded again once it is stored.
    ///
    /// @param addedBytes all that its request adds to the data set
    public boolean mayStoreElement(long bytes, long addedBytes) {
        return fitsBelow(use.budget().bytesBesideElement(bytes), addedBytes);
    }

    /// The data set leaves memory for a copy of each element, so other users of that memory must give it back.
    @Override
    public void beforeCopy(int bytes, boolean mayRefuse) {
        if (!reserveHeap(bytes, mayRefuse || work.isReading() ? priority() : Priority.ATOMIC)
                && (mayRefuse || work.isReading())) {
            throw new MemoryRefusedException("not enough memory to read a value of " + bytes + " bytes");
        }
    }

    @Override
    public boolean affordsHeapForLoad(long bytes) {
        use.process().expectGarbage(); // the previous element
        return reserveHeap(bytes, isLoading.getAsBoolean() ? Priority.ATOMIC : Priority.CLIENT);
    }

    // ---- The heap

    @Override
    public boolean reserveHeap(long bytes) {
        return reserveHeap(bytes, priority());
    }

    /// Reserves a command's heap, and checks that its data and its chunks will fit beside that.
    public boolean reserveForCommand(long heapBytes, long dataBytes, long chunkBytes) {
        long total = heapBytes + dataBytes + chunkBytes;
        boolean spills = !pressure.isPlentiful(total) && chunks.fitOnDisk(chunkBytes, priority());
        long bytes = spills ? total - chunkBytes : total;
        return pressure.obtain(bytes, true, priority())
                ? reserveHeap(heapBytes)
                : recordRefusal(dataBytes, bytes - dataBytes);
    }

    private boolean reserveHeap(long bytes, Priority priority) {
        boolean isBelowCap = priority == Priority.CLIENT ? heapCap.has(bytes) : heapCap.hasForStream(bytes);
        while (!isBelowCap && priority != Priority.CLIENT && pressure.closeClientsFor(bytes, priority)) {
            isBelowCap = heapCap.hasForStream(bytes);
        }
        hasReservedLargeHeap |= bytes >= LARGE_BYTES;
        if (!isBelowCap) {
            return false;
        }
        if (!reserve(bytes, bytes >= LARGE_BYTES, priority)) {
            return recordRefusal(0, bytes);
        }
        attempt.reservedHeap(work.isReading() ? 0 : bytes);
        return true;
    }

    private boolean reserve(long bytes, boolean isLarge, Priority priority) {
        boolean fits = pressure.obtain(bytes, isLarge, priority);
        if (fits) {
            use.reserved(bytes);
        }
        return fits;
    }

    /// Reserves the heap for a replicated command. Must be called between commands.
    ///
    /// @param copyBytes further short-lived copies, which may use the reserves of the heap and the JVM
    public boolean reserveHeapForStream(long bytes, long copyBytes) {
        // The master had a margin free. Borrowing another covers a JIT compilation here.
        // A data node must try to load its AOF in any case, or it could never start.
        long borrowed = isLoading.getAsBoolean()
                ? copyBytes
                : Math.min(copyBytes, use.budget().marginBytes());
        return reserveHeap(bytes + copyBytes, Priority.STREAM)
                || (heapCap.has(bytes) && reserve(bytes + copyBytes - borrowed, false, Priority.STREAM));
    }

    /// Returns how much memory a script may allocate before it must ask again: at least `wantedBytes`, or 0 if
    /// they are not available.
    public long grantToScript(long wantedBytes) {
        long offeredBytes = scriptHeap.grant(wantedBytes);
        use.measure();
        heapBeforeScriptBytes = Math.min(heapBeforeScriptBytes, heap.committedBytes());
        boolean isLarge = wantedBytes + heap.committedBytes() - heapBeforeScriptBytes >= LARGE_BYTES;
        hasReservedLargeHeap |= isLarge;
        if (offeredBytes >= wantedBytes && reserve(wantedBytes, isLarge, priority())) {
            return Math.clamp(use.freeBytes() / 4, wantedBytes, offeredBytes);
        }
        work.lackedMemory();
        return 0;
    }

    /// Must be called when a script, a function or the loading of a library has ended.
    public void scriptIsOver() {
        scriptHeap.scriptIsOver();
        heapBeforeScriptBytes = Long.MAX_VALUE;
    }

    // ---- Buffers

    @Override
    public @Nullable SharedBytes store(byte[] bytes, int offset, int length) {
        return chunks.store(bytes, offset, length, priority());
    }

    /// The memory for replicated commands that are being received. It must be used between commands.
    public BufferMemory forStream() {
        return new BufferMemory() {
            @Override
            public @Nullable SharedBytes store(byte[] bytes, int offset, int length) {
                return chunks.store(bytes, offset, length, Priority.STREAM);
            }

            @Override
            public boolean reserveHeap(long bytes) {
                return reserveHeapForStream(bytes, 0);
            }
        };
    }

    /// Reserves a network buffer, if `floorBytes` stay free. It closes no connection, so any code may call it.
    boolean reserveBuffer(long bytes, long floorBytes) {
        boolean fits = use.freeBytes() - memory.idleBytes() >= bytes + floorBytes
                || pressure.reclaim(bytes + floorBytes, false);
        if (fits) {
            use.reserved(bytes);
        }
        return fits;
    }

    /// Allocates a client's large argument; null if memory is short. Must be called between commands.
    public @Nullable SharedBytes allocateArgument(int length) {
        SharedBytes bytes = allocate(length, Priority.CLIENT);
        return bytes == null && pressure.closeStalledFor(length) ? allocate(length, Priority.CLIENT) : bytes;
    }

    /// Allocates a large argument from the replication stream or the AOF. Must be called between commands.
    ///
    /// @return null only if the data set itself leaves no memory for it
    public @Nullable SharedBytes allocateForStream(int length) {
        return allocate(length, Priority.STREAM);
    }

    private @Nullable SharedBytes allocate(int length, Priority priority) {
        use.measure();
        return pressure.obtain(length, true, priority) ? chunks.allocateDetached(length) : null;
    }
}
