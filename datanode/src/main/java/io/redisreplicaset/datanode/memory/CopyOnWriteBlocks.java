package io.redisreplicaset.datanode.memory;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.util.function.BooleanSupplier;

/// The main thread's side of copy-on-write: saves a copy (image) of each block before its first change during a
/// snapshot. `package-info` explains the memory ordering.
final class CopyOnWriteBlocks {
    /// Copy-on-write blocks are 4 KiB regardless of the OS page size: larger ones are no faster, and copy more.
    static final int SHIFT = 12;

    static final int SIZE = 1 << SHIFT;

    /// Each 4 KiB block has a 64-bit entry. The upper 32 bits identify the snapshot for which the block was copied.
    /// The lower 32 bits locate the copy, or are 0 if the snapshot needs none.
    private static final int NUMBER_SHIFT = 32;

    private static final int UNREACHABLE = 0;
    private static final int COPIES_PER_SPAN = Spans.SIZE / SIZE;
    private static final VarHandle ENTRY = ValueLayout.JAVA_LONG.varHandle();

    private final MemorySegment data;
    private final MemorySegment directory;
    private final Spans spans;
    private final SpanTable table;
    private final BooleanSupplier extendsBudget;

    private int running;
    private int last;
    private long budgetBytes;
    private long heldBytes;
    private int nextImage;
    private int copiesLeft;

    CopyOnWriteBlocks(
            MemorySegment data, MemorySegment directory, Spans spans, SpanTable table, BooleanSupplier extendsBudget) {
        this.data = data;
        this.directory = directory;
        this.spans = spans;
        this.table = table;
        this.extendsBudget = extendsBudget;
    }

    /// The sequence number of the snapshot in progress; 0 if none is running.
    int running() {
        return running;
    }

    /// Memory that only the running snapshot needs: block copies, and allocations freed since it began.
    long heldBytes() {
        return heldBytes;
    }

    long budgetBytes() {
        return budgetBytes;
    }

    void raiseBudget(long bytes) {
        budgetBytes = Math.max(budgetBytes, bytes);
    }

    void hold(long bytes) {
        heldBytes += bytes;
    }

    boolean isOverBudget() {
        return heldBytes > budgetBytes && !extendsBudget.getAsBoolean();
    }

    SnapshotView begin(long budget, int unitShift) {
        running = ++last;
        budgetBytes = budget;
        heldBytes = 0;
        copiesLeft = 0;
        ENTRY.setOpaque(directory, 0L, (long) running);
        return new SnapshotView(data, directory, running, unitShift);
    }

    void end() {
        running = 0;
        heldBytes = 0;
        ENTRY.setOpaque(directory, 0L, 0L);
        VarHandle.releaseFence(); // (3) known before blocks change without images
    }

    /// Copies the blocks of a range that is about to change, unless they are already copied.
    ///
    /// @return false if the budget or the memory is exhausted; the snapshot must then end before the change
    boolean copyBeforeWrite(long at, long length) {
        long lastBlock = (at + length - 1) >>> SHIFT;
        for (long block = at >>> SHIFT; block <= lastBlock; block++) {
            if (!isCopied(block) && !copyBlock(block)) {
                return false;
            }
        }
        return true;
    }

    private boolean isCopied(long block) {
        return directory.get(ValueLayout.JAVA_LONG, block << 3) >>> NUMBER_SHIFT == running;
    }

    private boolean copyBlock(long block) {
        if (copiesLeft == 0 && !takeSpan()) {
            return false;
        }
        copiesLeft--;
        int image = nextImage++;
        MemorySegment.copy(data, block << SHIFT, data, (long) image << SHIFT, SIZE);
        VarHandle.releaseFence(); // (1) the image is whole before it can be found
        ENTRY.setOpaque(directory, block << 3, (long) running << NUMBER_SHIFT | image);
        VarHandle.releaseFence(); // (2) it can be found before the block changes
        return true;
    }

    private boolean takeSpan() {
        heldBytes += Spans.SIZE;
        if (isOverBudget()) {
            return false;
        }
        try {
            int span = spans.take();
            table.sizeClass(span, SpanTable.BLOCK_COPIES);
            spans.giveAfterSnapshot(span);
            nextImage = span << (Spans.SHIFT - SHIFT);
            copiesLeft = COPIES_PER_SPAN;
            return true;
        } catch (MemoryRefusedException _) {
            return false;
        }
    }

    /// Whether this range can be modified without copying a block.
    boolean areCopied(long at, long length) {
        long lastBlock = (at + length - 1) >>> SHIFT;
        for (long block = at >>> SHIFT; block <= lastBlock; block++) {
            if (!isCopied(block)) {
                return false;
            }
        }
        return true;
    }

    /// Exempts `length` spans (64 KiB slabs) from copy-on-write. They were free or detached when the snapshot began,
    /// so it never reads them.
    void markUnreachable(int firstSpan, int length) {
        long first = (long) firstSpan << (Spans.SHIFT - SHIFT);
        long end = first + ((long) length << (Spans.SHIFT - SHIFT));
        for (long block = first; block < end; block++) {
            ENTRY.setOpaque(directory, block << 3, (long) running << NUMBER_SHIFT | UNREACHABLE);
        }
    }
}
