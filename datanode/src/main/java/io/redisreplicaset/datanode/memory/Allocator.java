package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// A slab allocator: small allocations come from 64 KiB spans of one size class, large ones are runs of whole spans.
///
/// It allocates from the fullest span that has a free slot, so that the others can drain. During a snapshot it uses
/// only spans that were free when the snapshot began, which need no copy-on-write. Memory freed in older spans is
/// reused only after the snapshot ends.
final class Allocator {
    /// The spans of a size class are grouped into this many lists by their fraction of free slots.
    private static final int SHARES = 8;

    /// List numbers for a span in no list: NO_RING if it is full or being allocated from, SPARSE if it is being
    /// defragmented.
    private static final int NO_RING = -1;

    private static final int SPARSE = -2;

    /// A size class is defragmented while more than 1/16 of its slots are free.
    private static final int FREE_SLOTS_SHIFT = 4;

    /// The maximum number of spans emptied in one defragmentation pass.
    private static final int MAX_SPARSE = 1024;

    /// The defragmentation limits when memory is short: 1/128 free slots, and more spans per pass.
    private static final int THOROUGH_FREE_SLOTS_SHIFT = 7;

    private static final int THOROUGH_MAX_SPARSE = 16 * 1024;

    private final SizeClasses classes;
    private final int unitShift;
    private final int unitsMask;
    private final SpanTable table;
    private final Spans spans;
    private final CopyOnWriteBlocks copyOnWrite;

    /// Per size class: the span being allocated from (0 for none), the total slots, and the free slots.
    private final int[] current;

    private final int[] slots;
    private final int[] freeSlots;

    /// Circular lists of spans with free slots, by size class and fullness. `older` holds those that predate the
    /// running snapshot.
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

    /// The total size of live allocations, each rounded up to its size class or to 4 KiB blocks.
    long usedBytes() {
        return usedBytes;
    }

    /// The unused bytes in the last span of each large allocation, in total.
    long tailBytes() {
        return tailBytes;
    }

    private int spanOf(int reference) {
        return reference >>> (Spans.SHIFT - unitShift);
    }

    /// An upper bound on the spans needed for allocations of any sizes that total `bytes`.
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

    /// Selects the span to allocate from: of the wanted size class, or of a slightly larger one with many free slots.
    ///
    /// @return the size class selected
    private int selectSpan(int wanted) {
        if (takeFullest(wanted)) {
            return wanted;
        }
        // Try classes up to 1/4 larger, whose free slots would otherwise stay unused after value sizes shift.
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
            return; // keep the current span even if empty: it will be needed again soon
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

    /// Whether the span predates the running snapshot, which may therefore read it.
    private boolean isOlder(int span) {
        return copyOnWrite.running() != 0 && table.snapshot(span) != copyOnWrite.running();
    }

    /// Moves a span to the list for its fraction of free slots.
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

    /// Releases each size class's current span if it is empty.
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
            span--; // find the start of a multi-span allocation: its other spans are marked FREE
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

    // --- large allocations: runs of spans ---

    boolean isRun(int reference) {
        return table.sizeClass(spanOf(reference)) == SpanTable.RUN;
    }

    /// Allocates consecutive spans. Only the blocks that are written become resident.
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

    /// Selects sparse spans to defragment, and stops allocating from them.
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
        // Skip defragmentation if it would free little memory: emptying even one span takes a pass over all keys.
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

    /// Ends defragmentation. Spans that were not emptied become available for allocation again.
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

    void endSnapshot() {
        for (int ring = 0; ring < rings.length; ring++) {
            rings[ring] = table.join(rings[ring], older[ring]);
            older[ring] = 0;
        }
        spans.endSnapshot();
    }
}
