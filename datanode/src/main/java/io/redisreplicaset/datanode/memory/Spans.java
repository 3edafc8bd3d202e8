package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// Hands out memory in 64 KiB slabs, called spans. Tracks which spans are free, and which of those still occupy RAM
/// (are resident).
///
/// Single spans are taken from low addresses, preferring resident ones. Large allocations need consecutive spans, which
/// are taken from gaps or from high addresses.
///
/// ```
///   free, no pages --take--> in use --free--> free, resident --purge--> free, no pages
///                              |                ^       '--take--> in use
///                              |                '-------------reclaim------------.
///                              '--giveAfterSnapshot--> waiting --endSnapshot--> reclaimable
/// ```
/// Spans that [PagePrefaulter] has prefaulted are not counted as resident.
final class Spans {
    static final int SHIFT = 16;
    static final int SIZE = 1 << SHIFT;

    /// The number of free spans (64 KiB slabs) that are kept instead of being returned to the OS. Returning one and
    /// faulting it in again costs about 25 microseconds.
    static final int SPARE = 64;

    /// The memory held by a finished snapshot is freed gradually: at most this many slabs or large allocations per
    /// call.
    private static final int RECLAIM_BATCH = 16;

    /// How many free ranges a large allocation examines before it takes fresh address space instead. The limit does
    /// not apply once the address space is used up.
    private static final int MAX_GAPS_SEARCHED = 256;

    private final AddressSpace addresses;
    private final SpanTable table;
    private final BitSet free = new BitSet();
    private final BitSet resident = new BitSet();
    private final PagePrefaulter ahead;
    private int opened;
    private int freeCount;
    private int residentCount;
    private int lowestFree;

    /// Where the next search for a free range starts, counted in 64 KiB spans.
    private int nextGap;

    /// The list of freed spans (64 KiB slabs) that cannot be reused yet, because the running snapshot may read
    /// them. They move to `reclaimable` when it ends.
    private int waiting;

    private int reclaimable;

    Spans(AddressSpace addresses, SpanTable table) {
        this.addresses = addresses;
        this.table = table;
        this.ahead = new PagePrefaulter(addresses, free);
        openStep();
        take(0, 1); // reserve the first 64 KiB for the pointers to the top-level data structures
    }

    private void openStep() {
        addresses.openStep();
        int end = (int) (addresses.opened() >>> SHIFT);
        free.set(opened, end);
        freeCount += end - opened;
        lowestFree = Math.min(lowestFree, opened);
        opened = end;
    }

    /// The RAM that the allocator occupies, in bytes. A partly used span (64 KiB slab) counts in full.
    long residentBytes() {
        return (long) (opened - freeCount + residentCount) << SHIFT;
    }

    /// The total size in bytes of the spans (64 KiB slabs) that are in use.
    long takenBytes() {
        return (long) (opened - freeCount) << SHIFT;
    }

    /// Allocates one span (64 KiB slab) and returns its index.
    ///
    /// @throws MemoryRefusedException if none is free
    int take() {
        if (freeCount == 0) {
            reclaim(RECLAIM_BATCH);
        }
        if (freeCount == 0) {
            openStep();
        }
        int span = residentCount > 0 ? resident.nextSetBit(lowestFree) : free.nextSetBit(lowestFree);
        if (residentCount == 0) {
            ahead.reached(span);
        }
        take(span, 1);
        return span;
    }

    /// Allocates `length` consecutive spans (64 KiB slabs).
    ///
    /// @return the index of the first
    /// @throws MemoryRefusedException if no free range is long enough
    int takeRun(int length) {
        // Prefer free memory that is still in RAM, so that repeatedly overwriting a large value reuses the same pages.
        int used = residentCount >= length ? highestRun(resident, length, MAX_GAPS_SEARCHED) : -1;
        int gap = used >= 0 ? used : findGap(length);
        int first = gap >= 0 ? gap : findRun(length);
        long before = residentBytes();
        take(first, length);
        // Keep the RSS from growing: return about as many free pages to the OS as this allocation adds. The regular
        // cleanup does not run during a script or while data is loaded.
        while (hasIdlePages() && residentBytes() > before) {
            purgeHighest();
        }
        return first;
    }

    /// Looks for `length` consecutive free spans (64 KiB slabs) between used ones, with a bounded next-fit search.
    ///
    /// Without it, large allocations would keep consuming the fresh address space that [prepare][#prepare] adds at
    /// the top. Page tables and allocator metadata would then keep growing.
    private int findGap(int length) {
        int rounds = 0;
        for (int gap = 0; gap < MAX_GAPS_SEARCHED && rounds < 2; gap++) {
            int first = free.nextSetBit(Math.max(nextGap, lowestFree));
            int end = first < 0 ? opened : free.nextClearBit(first);
            if (end >= opened) {
                // The search has passed the end of the used memory. Restart it from the lowest address.
                nextGap = 0;
                rounds++;
            } else if (end - first >= length) {
                nextGap = first;
                return first;
            } else {
                nextGap = end;
            }
        }
        return -1;
    }

    private int findRun(int length) {
        int first = findOpenedRun(length, addresses.isFullyOpen() ? Integer.MAX_VALUE : MAX_GAPS_SEARCHED);
        try {
            while (first < 0 && !addresses.isFullyOpen()) {
                openStep();
                first = findOpenedRun(length, 1);
            }
        } catch (MemoryRefusedException _) {
            // The OS refuses more memory (strict overcommit). Continue with a full search of the memory that we already
            // have.
        }
        if (first < 0) {
            reclaim(Integer.MAX_VALUE);
            first = findOpenedRun(length, Integer.MAX_VALUE);
        }
        if (first < 0) {
            throw new MemoryRefusedException("no " + ((long) length << SHIFT) + " contiguous bytes are free among the "
                    + addresses.opened() + " available for data");
        }
        return first;
    }

    private int findOpenedRun(int length, int gaps) {
        return freeCount >= length ? highestRun(free, length, gaps) : -1;
    }

    private static int highestRun(BitSet among, int length, int gaps) {
        int end = among.length();
        for (int gap = 0; gap < gaps; gap++) {
            int last = among.previousSetBit(end - 1);
            if (last < 0) {
                return -1;
            }
            int before = among.previousClearBit(last);
            if (last - before >= length) {
                return last - length + 1;
            }
            end = before;
        }
        return -1;
    }

    private void take(int first, int length) {
        int end = first + length;
        if (residentCount > 0) {
            residentCount -= resident.get(first, end).cardinality();
            resident.clear(first, end);
        }
        free.clear(first, end);
        freeCount -= length;
        if (first == lowestFree) {
            lowestFree = end;
        }
    }

    void give(int first, int length) {
        table.sizeClass(first, SpanTable.FREE);
        free.set(first, first + length);
        resident.set(first, first + length);
        freeCount += length;
        residentCount += length;
        lowestFree = Math.min(lowestFree, first);
    }

    /// Tries to make `length` consecutive spans (64 KiB slabs) available, without allocating them.
    ///
    /// @return whether it succeeded
    boolean prepare(int length) {
        try {
            return findRun(length) >= 0;
        } catch (MemoryRefusedException _) {
            return false;
        }
    }

    // --- frees deferred by a snapshot ---

    /// Defers freeing a span (64 KiB slab) until the running snapshot ends. If the span starts a large allocation,
    /// all of that is freed.
    void giveAfterSnapshot(int span) {
        waiting = table.link(waiting, span);
    }

    void endSnapshot() {
        reclaimable = table.join(reclaimable, waiting);
        waiting = 0;
    }

    /// Whether there is unused memory for [#purge] to free or to return to the OS.
    boolean needsPurge() {
        return reclaimable != 0 || hasIdlePages();
    }

    private boolean hasIdlePages() {
        return residentCount > SPARE;
    }

    /// Does one step of cleanup: frees memory that a finished snapshot held, or returns free pages to the OS. A
    /// step takes about a millisecond if the kernel must split a huge page.
    void purge() {
        // Free all of a finished snapshot's memory before returning pages to the OS. The returned ranges are then
        // larger, so fewer huge pages have to be split.
        if (!reclaimSome() && hasIdlePages()) {
            purgeHighest();
        }
    }

    private void purgeHighest() {
        residentCount += ahead.releaseUnused(resident);
        int end = resident.length();
        int stretch = (end - 1) / PagePrefaulter.HUGE_PAGE_SPANS * PagePrefaulter.HUGE_PAGE_SPANS;
        int first = Math.max(resident.previousClearBit(end - 1) + 1, stretch);
        addresses.releasePages((long) first << SHIFT, (long) (end - first) << SHIFT);
        resident.clear(first, end);
        residentCount -= end - first;
    }

    /// Frees a batch of the memory that a finished snapshot held.
    ///
    /// @return whether more remains
    boolean reclaimSome() {
        reclaim(RECLAIM_BATCH);
        return reclaimable != 0;
    }

    private void reclaim(int max) {
        for (int i = 0; i < max && reclaimable != 0; i++) {
            int span = reclaimable;
            reclaimable = table.unlink(reclaimable, span);
            give(span, table.sizeClass(span) == SpanTable.RUN ? spansOf(table.count(span)) : 1);
        }
    }

    /// Converts a size in 4 KiB blocks to 64 KiB spans, rounding up.
    static int spansOf(int blocks) {
        return (blocks + (SIZE >> CopyOnWriteBlocks.SHIFT) - 1) >>> (SHIFT - CopyOnWriteBlocks.SHIFT);
    }
}
