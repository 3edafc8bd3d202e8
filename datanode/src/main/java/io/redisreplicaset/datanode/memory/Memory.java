package io.redisreplicaset.datanode.memory;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.lang.foreign.MemorySegment;

/// The off-heap memory that holds the data set. Main thread only.
///
/// Every write must be preceded by [#willWrite] in the same command, except to a new allocation. A data type needs
/// nothing else to support snapshots.
public class Memory implements DataReader, AutoCloseable {
    /// The maximum capacity, in bytes.
    public static final long MAX_CAPACITY = 64L << 30;

    /// [#reserveForElement] checks for free memory only after this many bytes, because a check per element is too slow.
    private static final long BYTES_BETWEEN_CHECKS = 128 * 1024;

    /// The default size of the reserved address space. Pointers are 32 bits and count 8-byte units, so they can
    /// address 32 GiB. Reserving the space uses no RAM on Linux.
    public static final long DEFAULT_CAPACITY = 32L << 30;

    /// The fixed address at which the pointers to the top-level data structures are stored. All data is reachable
    /// from these pointers, which are initially zero.
    public static final long ROOTS = Spans.SIZE / 2;

    public static final int ROOTS_LENGTH = Spans.SIZE / 2;

    /// The first change of any byte during a snapshot copies a block of this size.
    public static final int COPY_ON_WRITE_BYTES = CopyOnWriteBlocks.SIZE;

    static final int CACHE_LINE_BYTES = 64;

    /// The prefetch limit per allocation. The CPU's own prefetcher handles longer sequential reads.
    private static final int MAX_TOUCHED_BYTES = 4 * CACHE_LINE_BYTES;

    private final AddressSpace addresses;
    private final MemorySegment data;
    private final Region region;
    private final int unitShift;
    private final Spans spans;
    private final CopyOnWriteBlocks copyOnWrite;
    private final Allocator allocator;
    private final SharedRuns shared;
    private final LargeElements largeElements = new LargeElements();
    private Guard guard = _ -> true;
    private long usedAtLastCheck;
    private boolean isSnapshotRunning;
    private boolean ranOutOfBudget;
    private boolean isRetry;
    private boolean isExpendable;

    /// A sink for the reads of [#prefetch], which the JIT would otherwise eliminate.
    @SuppressWarnings("UnusedVariable")
    private long touched;

    /// Decides whether the data set may grow. This must be checked in advance, because exceeding a container's
    /// memory limit gets the process OOM-killed instead of failing the allocation.
    @FunctionalInterface
    public interface Guard {
        /// Whether the data set may grow by `bytes`. To make space, this may abort a running snapshot or free
        /// deleted values. It never moves live data, so pointers stay valid.
        boolean affords(long bytes);

        /// Whether the running snapshot may exceed its budget. Freeing a value counts against the budget, although it
        /// takes no more memory.
        default boolean extendsSnapshotBudget() {
            return false;
        }

        /// Makes space on the heap for a copy of a large value. See [DataReader#copyOf].
        default void beforeCopy(int bytes, boolean mayRefuse) {}

        /// Makes space on the heap for an element of a snapshot that is being loaded, and returns whether it could.
        default boolean affordsHeapForLoad(long bytes) {
            return true;
        }
    }

    Memory(AddressSpace addresses) {
        this.addresses = addresses;
        this.data = addresses.data();
        this.region = addresses.dataRegion();
        this.unitShift = data.byteSize() > DEFAULT_CAPACITY ? 4 : 3;
        SpanTable table = new SpanTable(addresses.spans());
        this.spans = new Spans(addresses, table);
        this.copyOnWrite =
                new CopyOnWriteBlocks(data, addresses.directory(), spans, table, () -> guard.extendsSnapshotBudget());
        this.allocator = new Allocator(unitShift, table, spans, copyOnWrite);
        this.shared = new SharedRuns(allocator);
    }

    /// Reserves off-heap memory. On Linux only written pages are resident; elsewhere all of it is.
    ///
    /// @param capacity bytes for allocations, copy-on-write and fragmentation
    /// @throws MemoryRefusedException if the OS refuses, or references cannot address that much
    public static Memory reserve(long capacity) {
        return new Memory(addresses(capacity));
    }

    static AddressSpace addresses(long capacity) {
        if (capacity > MAX_CAPACITY) {
            throw new MemoryRefusedException(
                    capacity + " bytes for data exceed a data node's limit of " + MAX_CAPACITY);
        }
        return new AddressSpace(capacity, Reservation::of);
    }

    /// Whether reserved memory uses RAM only once it is written. True on Linux; elsewhere the whole capacity is
    /// resident.
    public static boolean costsOnlyWhatIsWritten() {
        return Reservation.isMapped();
    }

    /// Releases all memory. A snapshot view that is still reading gets an exception.
    @Override
    public void close() {
        addresses.close();
    }

    // --- reads ---

    @Override
    public final long at(int reference) {
        return (reference & 0xFFFFFFFFL) << unitShift;
    }

    /// Converts an allocation's start position to its reference.
    public final int reference(long at) {
        return (int) (at >>> unitShift);
    }

    @Override
    public byte getByte(long at) {
        return region.getByte(at);
    }

    @Override
    public short getShort(long at) {
        return region.getShort(at);
    }

    @Override
    public int getInt(long at) {
        return region.getInt(at);
    }

    @Override
    public long getLong(long at) {
        return region.getLong(at);
    }

    @Override
    public void copyOut(long from, byte[] to, int offset, int length) {
        region.copyOut(from, to, offset, length);
    }

    @Override
    public final byte[] copyOf(long at, int length, boolean mayRefuse) {
        if (length >= SharedBytes.MIN_BYTES) {
            guard.beforeCopy(length, mayRefuse);
        }
        return DataReader.super.copyOf(at, length, mayRefuse);
    }

    /// Reserves the heap for an element of a snapshot that is being loaded.
    ///
    /// @throws MemoryRefusedException there is no memory for it
    public final void reserveHeapForLoad(long bytes) {
        if (bytes >= SharedBytes.MIN_BYTES && !guard.affordsHeapForLoad(bytes)) {
            throw new MemoryRefusedException("not enough memory to load an element of " + bytes + " bytes");
        }
    }

    @Override
    public void prefetch(int[] references, int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            sum += region.getByte(at(references[i]));
        }
        touched = sum;
    }

    @Override
    public final void prefetchRecords(int[] references, int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            long at = at(references[i]);
            long spanEnd = at | (Spans.SIZE - 1); // the memory after it may be inaccessible
            sum += region.getByte(at) + region.getByte(Math.min(at + CACHE_LINE_BYTES / 2, spanEnd));
        }
        touched = sum;
    }

    /// Like [#prefetch], but prefetches up to 256 bytes of each allocation. Null references are skipped.
    public final void prefetchFully(int[] references, int from, int to) {
        prefetch(references, from, to);
        long sum = 0;
        for (int i = from; i < to; i++) {
            long at = at(references[i]);
            long end = at == 0 ? 0 : at + Math.min(allocator.sizeOf(references[i]), MAX_TOUCHED_BYTES);
            for (long line = (at | (CACHE_LINE_BYTES - 1)) + 1; line < end; line += CACHE_LINE_BYTES) {
                sum += region.getByte(line);
            }
        }
        touched = sum;
    }

    // --- changes ---

    /// The copy-on-write barrier: call it before modifying this range, in the same command.
    public void willWrite(long at, long length) {
        if (isSnapshotRunning && !copyOnWrite.copyBeforeWrite(at, length)) {
            abortSnapshot();
        }
    }

    public void putByte(long at, byte value) {
        region.putByte(at, value);
    }

    public void putShort(long at, short value) {
        region.putShort(at, value);
    }

    public void putInt(long at, int value) {
        region.putInt(at, value);
    }

    public void putLong(long at, long value) {
        region.putLong(at, value);
    }

    public void copyIn(byte[] from, int offset, long to, int length) {
        region.copyIn(from, offset, to, length);
    }

    /// Copies bytes within this memory. The ranges may overlap.
    public void copy(long from, long to, long length) {
        region.copy(from, to, length);
    }

    public void fill(long at, long length, byte value) {
        region.fill(at, length, value);
    }

    // --- allocations ---

    /// Allocates uninitialised memory. The current command may write to it without calling the copy-on-write hook
    /// `willWrite`. If the size is a power of two and at least 64, the memory is 64-byte aligned.
    ///
    /// @throws MemoryRefusedException if out of memory; call [#prepare] to check before changing any data
    public int allocate(long bytes) {
        int reference = allocateOrAbortSnapshot(bytes);
        if (bytes >= LargeElements.MIN_BYTES) {
            largeElements.add(reference, bytes);
        }
        return reference;
    }

    /// Like [#allocate], for a string or a buffer. Those are read and loaded without a copy on the heap.
    public final int allocateString(long bytes) {
        int reference = allocate(bytes);
        largeElements.remove(reference);
        return reference;
    }

    /// The size of the largest element of any collection; 0 if all are below a few megabytes.
    public final long largestElementBytes() {
        return largeElements.largestBytes();
    }

    private int allocateOrAbortSnapshot(long bytes) {
        try {
            return allocator.allocate(bytes);
        } catch (MemoryRefusedException refused) {
            if (!isSnapshotRunning) {
                throw refused;
            }
            abortSnapshot(); // free the snapshot's memory rather than fail a client's write
            return allocator.allocate(bytes);
        }
    }

    /// Frees an allocation. If it is [shared][#share], it stays readable until its last release.
    public final void free(int reference) {
        if (shared.contains(reference)) {
            shared.setDetached(reference, true);
        } else {
            deallocate(reference);
        }
    }

    void deallocate(int reference) {
        largeElements.remove(reference);
        allocator.free(reference);
        if (isSnapshotRunning && copyOnWrite.isOverBudget()) {
            abortSnapshot();
        }
    }

    /// The usable size of an allocation, which is at least the requested size.
    public final long sizeOf(int reference) {
        return allocator.sizeOf(reference);
    }

    /// The usable size that an allocation of `bytes` would have.
    public final long sizeFor(long bytes) {
        return allocator.sizeFor(bytes);
    }

    /// Ensures that the next command can allocate `bytes` in total, in any sizes. Aborts the running snapshot if
    /// necessary.
    ///
    /// @return false if the memory is not available
    public boolean prepare(long bytes) {
        int wanted = allocator.spansFor(bytes);
        if (spans.prepare(wanted)) {
            return true;
        }
        if (isSnapshotRunning) {
            abortSnapshot();
        }
        allocator.releaseEmpty();
        return spans.prepare(wanted);
    }

    public final void guard(Guard wanted) {
        guard = wanted;
    }

    /// Whether the data may grow by `bytes` within the process's memory limit. See [Guard#affords].
    public final boolean affords(long bytes) {
        return guard.affords(bytes);
    }

    /// Checks that the data set may grow by `bytes`.
    ///
    /// @throws MemoryRefusedException if growing by `bytes` would exceed the memory limit
    public final void requireAffordable(long bytes) {
        if (!affords(bytes)) {
            throw new MemoryRefusedException("not enough memory for a value of " + bytes + " bytes");
        }
    }

    /// Reserves memory for the next element of a collection that is being loaded. Running out of memory halfway
    /// through an insert would leave the collection inconsistent and impossible to free.
    ///
    /// @throws MemoryRefusedException if the memory is not available
    public void reserveForElement(long elementBytes) {
        if (Math.abs(usedBytes() - usedAtLastCheck) + elementBytes < BYTES_BETWEEN_CHECKS) {
            return;
        }
        // Halve the element's size, because `prepare` reserves double to allow for fragmentation. A single allocation
        // does not need that margin.
        if (!affords(elementBytes) || !prepare(BYTES_BETWEEN_CHECKS + elementBytes / 2)) {
            throw new MemoryRefusedException("not enough memory for an element of " + elementBytes + " bytes");
        }
        usedAtLastCheck = usedBytes();
    }

    /// The size of all live allocations, rounded up to their size classes. This is compared with `maxmemory`.
    public final long usedBytes() {
        return allocator.usedBytes() - shared.detachedBytes();
    }

    /// The memory that the data would occupy after perfect defragmentation: [#usedBytes] plus the padding of large
    /// allocations.
    public final long compactedBytes() {
        return usedBytes() + allocator.tailBytes();
    }

    /// The memory that the allocator has in use, including fragmentation and copy-on-write copies.
    public final long takenBytes() {
        return spans.takenBytes();
    }

    /// Resident bytes: allocations, fragmentation, copy-on-write memory and free pages not yet returned to the OS.
    public final long residentBytes() {
        return spans.residentBytes();
    }

    /// Free pages that have not been returned to the system.
    public final long idleBytes() {
        return spans.residentBytes() - spans.takenBytes();
    }

    public final long capacity() {
        return data.byteSize();
    }

    /// Called after each command. Frees some of the memory left over from a finished snapshot. The command's calls
    /// to the copy-on-write hook `willWrite` do not carry over to the next command.
    public void endCommand() {
        spans.reclaimSome();
    }

    /// Whether there is freed memory to return to the OS.
    public final boolean needsPurge() {
        return spans.needsPurge();
    }

    /// Returns some freed memory to the OS. This is slow, so do not call it between the commands of a pipeline.
    public final void purge() {
        spans.purge();
    }

    // --- large values that are shared with buffers ---

    /// Shares the first `length` bytes of a large allocation without copying. It must not change while it [#isShared].
    public final SharedBytes share(int reference, int length) {
        return shared.share(reference, data.asSlice(at(reference), length));
    }

    /// Allocates a large buffer that belongs to no key yet. Snapshots cannot see it, so filling it needs no
    /// copy-on-write.
    public final SharedBytes allocateDetached(int length) {
        int reference = allocateString(length);
        SharedBytes bytes = share(reference, length);
        shared.setDetached(reference, true);
        return bytes;
    }

    /// Makes a buffer from [#allocateDetached] part of the data set, when it becomes a key's value. It then counts
    /// as used memory.
    ///
    /// @return the off-heap pointer to the buffer
    public final int adopt(SharedBytes bytes) {
        int reference = reference(positionOf(bytes));
        shared.setDetached(reference, false);
        return reference;
    }

    public final long positionOf(SharedBytes bytes) {
        return bytes.address() - data.address();
    }

    public final boolean isShared(int reference) {
        freeReleased();
        return shared.contains(reference);
    }

    /// Frees the large values that were kept only for I/O in progress, if that I/O has finished.
    public final void freeReleased() {
        shared.collect(this::deallocate);
    }

    /// The size of large values that only I/O buffers hold, such as a deleted value that is still being sent. They
    /// count in [#takenBytes], but not in [#usedBytes].
    public final long detachedBytes() {
        return shared.detachedBytes();
    }

    // --- defragmentation ---

    /// Starts defragmentation by selecting underused spans (64 KiB slabs) to empty. The caller then scans the data
    /// in steps, and moves each allocation for which [#isSparse] is true.
    ///
    /// @param isThorough whether to move more data in order to free more memory
    /// @return whether there is anything to move; always false during a snapshot
    public boolean beginCompaction(boolean isThorough) {
        return !isSnapshotRunning && allocator.chooseSparse(isThorough);
    }

    public boolean isSparse(int reference) {
        return allocator.isSparse(reference);
    }

    /// Whether defragmentation is in progress. It ends when all selected data has been moved, or when a snapshot
    /// starts.
    public boolean isCompacting() {
        return allocator.hasSparse();
    }

    /// Moves an allocation. The caller must replace the old reference with the returned one.
    public final int move(int reference) {
        long size = allocator.sizeOf(reference);
        int moved = allocate(size);
        copy(at(reference), at(moved), size);
        free(reference);
        return moved;
    }

    /// Ends defragmentation. Starting a snapshot does so too.
    public void endCompaction() {
        allocator.endCompaction();
    }

    // --- snapshots ---

    /// Starts a snapshot. Call it between two commands; only one can run at a time.
    ///
    /// @param budget the copy-on-write limit in bytes, above which the snapshot is aborted
    /// @return a point-in-time view for another thread
    public SnapshotView beginSnapshot(long budget) {
        if (isSnapshotRunning) {
            throw new IllegalStateException("a snapshot is already running");
        }
        allocator.beginSnapshot();
        isSnapshotRunning = true;
        isExpendable = false;
        isRetry = ranOutOfBudget;
        ranOutOfBudget = false;
        SnapshotView view = copyOnWrite.begin(budget, unitShift);
        shared.forEachDetached(allocator::excludeFromSnapshot);
        return view;
    }

    /// Like [#beginSnapshot], for a snapshot that yields to any need for memory. It leaves [#ranOutOfBudget] as it is.
    public final SnapshotView beginExpendableSnapshot(long budget) {
        SnapshotView view = beginSnapshot(budget);
        ranOutOfBudget = isRetry;
        isRetry = false;
        isExpendable = true;
        return view;
    }

    public final boolean hasExpendableSnapshot() {
        return isSnapshotRunning && isExpendable;
    }

    /// Ends the running snapshot if it is expendable, and returns whether it did. That helps even if the snapshot holds
    /// no memory, because it blocks lazy free and defragmentation.
    public final boolean endExpendableSnapshot() {
        boolean ends = hasExpendableSnapshot();
        if (ends) {
            endSnapshot();
        }
        return ends;
    }

    /// Ends the running snapshot, whether its view was read to the end or not.
    public void endSnapshot() {
        if (isSnapshotRunning) {
            isSnapshotRunning = false;
            copyOnWrite.end();
            allocator.endSnapshot();
        }
    }

    /// Ends the running snapshot for lack of memory.
    public final void abortSnapshot() {
        endSnapshot();
        ranOutOfBudget |= !isExpendable;
    }

    public final boolean hasSnapshot() {
        return isSnapshotRunning;
    }

    /// Whether the last snapshot that was not expendable ended because it would have held more than its budget.
    public final boolean ranOutOfBudget() {
        return ranOutOfBudget;
    }

    /// The most copy-on-write memory that the running snapshot may hold.
    public final long budgetOfSnapshot() {
        return copyOnWrite.budgetBytes();
    }

    /// Lets the running snapshot use memory that has become free since it began.
    public final void raiseSnapshotBudget(long bytes) {
        copyOnWrite.raiseBudget(bytes);
    }

    /// Whether a snapshot is running and the previous one was aborted for lack of memory.
    public final boolean isSnapshotRetry() {
        return isSnapshotRunning && isRetry;
    }

    /// Bytes that only the running snapshot still needs.
    public final long heldBySnapshot() {
        return copyOnWrite.heldBytes();
    }

    /// Whether this range can be modified without copy-on-write. If not, a new allocation is often cheaper than writing
    /// in place.
    public final boolean isFreeToWrite(long at, long length) {
        return !isSnapshotRunning || copyOnWrite.areCopied(at, length);
    }

    final Allocator allocator() {
        return allocator;
    }
}
