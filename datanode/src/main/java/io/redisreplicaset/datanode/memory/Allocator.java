package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// A slab allocator. Memory is divided into 64 KiB slabs, called spans. Small allocations of the same size class share
/// a span, and a large allocation takes several consecutive spans.
///
/// The fullest span with a free slot is used first, so that the others can become empty. During a snapshot, only spans
/// that were free at its start are used, because they need no copy-on-write. Memory freed in other spans is reused
/// after the snapshot ends.
final class Allocator {
    /// The number of fullness levels by which spans (64 KiB slabs) are grouped. Each size class has one list per level.
    private static final int SHARES = 8;

    /// Marks a span (64 KiB slab) that is in no free list, because it is full or is currently being allocated from.
    /// `SPARSE` likewise marks one that is being defragmented.
    private static final int NO_RING = -1;

    private static final int SPARSE = -2;

    /// The defragmentation threshold, as a bit shift: a size class is defragmented while more than 1/16 of its
    /// memory is unused.
    private static final int FREE_SLOTS_SHIFT = 4;

    /// The maximum number of spans (64 KiB slabs) that one defragmentation pass empties.
    private static final int MAX_SPARSE = 1024;

    /// The stricter defragmentation threshold for when memory is short, as a bit shift: at most 1/128 of a size
    /// class may be unused.
    private static final int THOROUGH_FREE_SLOTS_SHIFT = 7;

    private static final int THOROUGH_MAX_SPARSE = 16 * 1024;

    private final SizeClasses classes;
    private final int unitShift;
    private final int unitsMask;
    private final SpanTable table;
    private final Spans spans;
    private final CopyOnWriteBlocks copyOnWrite;

    /// For each size class, the span (64 KiB slab) that new allocations come from; 0 for none.
    private final int[] current;

    private final int[] slots;
    private final int[] freeSlots;

    /// The lists of partly used spans (64 KiB slabs), one per size class and fullness level. During a snapshot,
    /// spans that existed at its start are kept in `older` instead.
    private int[] rings;

    private int[] older;

    private int sparse;
    private int sparseCount;
    private final BitSet sparseSpans = new BitSet();
    private long usedBytes;
    private long tailBytes;

    Allocator(int unitShift, SpanTable table, Spans spans, CopyOnWriteBlocks copyOnWrite) {
        this.classes = new SizeClasses(unitShift);
        this.unitShift = unitShift;
        this.unitsMask = (Spans.SIZE >> unitShift) - 1;
        this.table = table;
        this.spans = spans;
        this.copyOnWrite = copyOnWrite;
        this.current = new int[classes.count()];
        this.slots = new int[classes.count()];
        this.freeSlots = new int[classes.count()];
        this.rings = new int[classes.count() * SHARES];
        this.older = new int[classes.count() * SHARES];
    }

    /// The total size of live allocations. Small ones are rounded up to their size class, and large ones to a
    /// multiple of 4 KiB.
    long usedBytes() {
        return usedBytes;
    }

    /// The total bytes wasted by rounding large allocations up to a multiple of 64 KiB.
    long tailBytes() {
        return tailBytes;
    }

    private int spanOf(int reference) {
        return reference >>> (Spans.SHIFT - unitShift);
    }

    /// The worst-case number of spans (64 KiB slabs) needed to allocate `bytes` in total, however that total is
    /// split up.
    int spansFor(long bytes) {
        return Math.toIntExact(2 * ((bytes + Spans.SIZE - 1) >>> Spans.SHIFT)) + classes.count();
    }

    // --- allocations ---

    int allocate(long bytes) {
        if (bytes > SizeClasses.MAX_BYTES) {
            return allocateRun(bytes);
        }
        int c = classes.of(bytes);
        if (current[c] == 0) {
            c = selectSpan(c);
        }
        int span = current[c];
        int slot = table.takeSlot(span);
        if (table.count(span) == 0) {
            current[c] = 0;
        }
        freeSlots[c]--;
        usedBytes += classes.bytes(c);
        return (span << (Spans.SHIFT - unitShift)) + slot * classes.units(c);
    }

    /// Selects the span (64 KiB slab) for the next allocations of size class `wanted`. A slightly larger size class
    /// may be used if it has much free space.
    ///
    /// @return the size class selected
    private int selectSpan(int wanted) {
        if (takeFullest(wanted)) {
            return wanted;
        }
        // Try size classes up to 25% larger. Their free space would otherwise be wasted once the application stops
        // storing values of that size.
        int max = classes.units(wanted) + classes.units(wanted) / 4;
        for (int c = wanted + 1; c < classes.count() && classes.units(c) <= max && copyOnWrite.running() == 0; c++) {
            boolean hasMany = freeSlots[c] > classes.slots(c) && freeSlots[c] > slots[c] >> FREE_SLOTS_SHIFT;
            if (hasMany && classes.isAlignedLike(c, wanted) && (current[c] != 0 || takeFullest(c))) {
                return c;
            }
        }
        current[wanted] = openSpan(wanted);
        return wanted;
    }

    private boolean takeFullest(int c) {
        for (int ring = c * SHARES; ring < (c + 1) * SHARES; ring++) {
            int span = rings[ring];
            if (span != 0) {
                rings[ring] = table.unlink(span, span);
                table.ring(span, NO_RING);
                current[c] = span;
                return true;
            }
        }
        return false;
    }

    private int openSpan(int c) {
        int span = spans.take();
        use(span, 1, c);
        table.freeAllSlots(span, classes.slots(c));
        table.ring(span, NO_RING);
        slots[c] += classes.slots(c);
        freeSlots[c] += classes.slots(c);
        return span;
    }

    private void use(int span, int length, int sizeClass) {
        table.sizeClass(span, sizeClass);
        table.snapshot(span, copyOnWrite.running());
        if (copyOnWrite.running() != 0) {
            copyOnWrite.markUnreachable(span, length);
        }
    }

    void free(int reference) {
        int span = spanOf(reference);
        int c = table.sizeClass(span);
        if (c == SpanTable.RUN) {
            freeRun(span);
            return;
        }
        int slot = slotOf(reference, span, c);
        int free = table.freeSlot(span, slot);
        freeSlots[c]++;
        usedBytes -= classes.bytes(c);
        boolean isOlder = isOlder(span);
        if (isOlder) {
            copyOnWrite.hold(classes.bytes(c));
        }
        if (span == current[c]) {
            return; // keep the slab being allocated from even if empty: it is needed again soon
        }
        if (free == classes.slots(c)) {
            retire(span, c, isOlder);
        } else if (table.ring(span) != SPARSE) {
            relink(span, c, free, isOlder ? older : rings);
        }
    }

    private int slotOf(int reference, int span, int c) {
        int unit = reference & unitsMask;
        int slot = c < 0 ? 0 : classes.slotOf(c, unit);
        if (c < 0 || slot * classes.units(c) != unit || table.isFreeSlot(span, slot)) {
            throw new IllegalStateException(
                    "no live allocation starts at reference " + Integer.toUnsignedString(reference));
        }
        return slot;
    }

    /// Whether this span (64 KiB slab) held keys or values when the running snapshot began. If so, the snapshot may
    /// still read it.
    private boolean isOlder(int span) {
        return copyOnWrite.running() != 0 && table.snapshot(span) != copyOnWrite.running();
    }

    /// Moves a span (64 KiB slab) to the free list that matches how full it now is.
    private void relink(int span, int c, int free, int[] set) {
        int before = table.ring(span);
        int ring = c * SHARES + free * SHARES / classes.slots(c);
        if (ring != before) {
            if (before >= 0) {
                set[before] = table.unlink(set[before], span);
            }
            set[ring] = table.link(set[ring], span);
            table.ring(span, ring);
        }
    }

    private void retire(int span, int c, boolean isOlder) {
        int ring = table.ring(span);
        if (ring == SPARSE) {
            takeFromSparse(span);
        } else if (ring >= 0) {
            int[] set = isOlder ? older : rings;
            set[ring] = table.unlink(set[ring], span);
        }
        slots[c] -= classes.slots(c);
        freeSlots[c] -= classes.slots(c);
        if (isOlder) {
            spans.giveAfterSnapshot(span);
        } else {
            spans.give(span, 1);
        }
    }

    /// Releases the empty spans (64 KiB slabs) that size classes keep for their next allocation.
    void releaseEmpty() {
        for (int c = 0; c < current.length; c++) {
            int span = current[c];
            if (span != 0 && table.count(span) == classes.slots(c)) {
                current[c] = 0;
                retire(span, c, isOlder(span));
            }
        }
    }

    /// The usable size of an allocation, in bytes.
    long sizeOf(int reference) {
        int span = spanOf(reference);
        int c = table.sizeClass(span);
        return c == SpanTable.RUN ? (long) table.count(span) << CopyOnWriteBlocks.SHIFT : classes.bytes(c);
    }

    long sizeFor(long bytes) {
        return bytes > SizeClasses.MAX_BYTES
                ? (bytes + CopyOnWriteBlocks.SIZE - 1) & -CopyOnWriteBlocks.SIZE
                : classes.bytes(classes.of(bytes));
    }

    /// Whether a byte range lies within one live allocation.
    boolean isInUse(long at, long length) {
        int span = (int) (at >>> Spans.SHIFT);
        while (span > 0 && table.sizeClass(span) == SpanTable.FREE) {
            span--; // walk back to the first slab of a large allocation; only that one is marked as used
        }
        int c = table.sizeClass(span);
        long offset = at - ((long) span << Spans.SHIFT);
        if (c == SpanTable.RUN) {
            return offset + length <= (long) table.count(span) << CopyOnWriteBlocks.SHIFT;
        }
        if (c < 0 || offset >= Spans.SIZE) {
            return false;
        }
        int slot = classes.slotOf(c, (int) (offset >> unitShift));
        return !table.isFreeSlot(span, slot) && offset + length <= (slot + 1L) * classes.bytes(c);
    }

    // --- large allocations ---

    boolean isRun(int reference) {
        return table.sizeClass(spanOf(reference)) == SpanTable.RUN;
    }

    /// Makes a large allocation from consecutive spans (64 KiB slabs). Its pages use RAM only once they are written.
    private int allocateRun(long bytes) {
        int blocks = Math.toIntExact((bytes + CopyOnWriteBlocks.SIZE - 1) >>> CopyOnWriteBlocks.SHIFT);
        int length = Spans.spansOf(blocks);
        int span = spans.takeRun(length);
        use(span, length, SpanTable.RUN);
        table.count(span, blocks);
        usedBytes += (long) blocks << CopyOnWriteBlocks.SHIFT;
        tailBytes += tailOf(blocks);
        return span << (Spans.SHIFT - unitShift);
    }

    private static long tailOf(int blocks) {
        return ((long) Spans.spansOf(blocks) << Spans.SHIFT) - ((long) blocks << CopyOnWriteBlocks.SHIFT);
    }

    private void freeRun(int span) {
        int blocks = table.count(span);
        usedBytes -= (long) blocks << CopyOnWriteBlocks.SHIFT;
        tailBytes -= tailOf(blocks);
        if (isOlder(span)) {
            copyOnWrite.hold((long) blocks << CopyOnWriteBlocks.SHIFT);
            spans.giveAfterSnapshot(span);
        } else {
            spans.give(span, Spans.spansOf(blocks));
        }
    }

    // --- defragmentation ---

    /// Selects the least used spans (64 KiB slabs) for defragmentation to empty, and stops allocating from them.
    ///
    /// @return whether any were selected
    boolean chooseSparse(boolean isThorough) {
        int shift = isThorough ? THOROUGH_FREE_SLOTS_SHIFT : FREE_SLOTS_SHIFT;
        int maxSparse = isThorough ? THOROUGH_MAX_SPARSE : MAX_SPARSE;
        int fullestShare = isThorough ? 0 : 1;
        for (int c = 0; c < classes.count(); c++) {
            int surplus = (freeSlots[c] - (slots[c] >> shift)) / classes.slots(c);
            for (int ring = (c + 1) * SHARES - 1; ring >= c * SHARES + fullestShare && surplus > 0; ring--) {
                for (; rings[ring] != 0 && surplus > 0 && sparseCount < maxSparse; surplus--) {
                    int span = rings[ring];
                    rings[ring] = table.unlink(span, span);
                    table.ring(span, SPARSE);
                    sparse = table.link(sparse, span);
                    sparseCount++;
                    sparseSpans.set(span);
                }
            }
        }
        // Skip defragmentation if it would free little memory, because it always costs a scan of all keys.
        if (isThorough && (long) sparseCount * Spans.SIZE < usedBytes >> THOROUGH_FREE_SLOTS_SHIFT) {
            endCompaction();
        }
        return sparseCount > 0;
    }

    boolean isSparse(int reference) {
        return sparseCount > 0 && sparseSpans.get(spanOf(reference));
    }

    boolean hasSparse() {
        return sparseCount > 0;
    }

    private void takeFromSparse(int span) {
        sparse = table.unlink(sparse, span);
        sparseCount--;
        sparseSpans.clear(span);
        table.ring(span, NO_RING);
    }

    /// Ends defragmentation. Spans (64 KiB slabs) that it did not manage to empty are used for allocations again.
    void endCompaction() {
        while (sparse != 0) {
            int span = sparse;
            takeFromSparse(span);
            relink(span, table.sizeClass(span), table.count(span), rings);
        }
    }

    // --- snapshots ---

    void beginSnapshot() {
        endCompaction();
        releaseEmpty();
        for (int c = 0; c < current.length; c++) {
            int span = current[c];
            if (span != 0) {
                current[c] = 0;
                relink(span, c, table.count(span), rings);
            }
        }
        int[] none = older;
        older = rings;
        rings = none;
    }

    /// Marks a large allocation as unreachable for the snapshot that has just begun, so that freeing it returns its
    /// memory at once.
    void excludeFromSnapshot(int reference) {
        int span = spanOf(reference);
        use(span, Spans.spansOf(table.count(span)), SpanTable.RUN);
    }

    void endSnapshot() {
        for (int ring = 0; ring < rings.length; ring++) {
            rings[ring] = table.join(rings[ring], older[ring]);
            older[ring] = 0;
        }
        spans.endSnapshot();
    }
}
