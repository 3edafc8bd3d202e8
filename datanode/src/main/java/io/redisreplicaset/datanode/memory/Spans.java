package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// Tracks which 64 KiB spans are free, and which free spans are still resident.
///
/// Single spans come from low addresses, preferring resident ones. Runs of spans come from gaps or high addresses.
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

    /// The number of free spans kept resident: releasing one and faulting it in again costs about 25 microseconds.
    static final int SPARE = 64;

    /// The maximum number of spans or runs reclaimed per call after a snapshot.
    private static final int RECLAIM_BATCH = 16;

    /// The maximum number of gaps searched for a large allocation while uncommitted address space remains.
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

    /// The span at which the next gap search resumes.
    private int nextGap;

    /// Lists of freed spans: those that the running snapshot may still read, and those that can now be reclaimed.
    private int waiting;

    private int reclaimable;

    Spans(AddressSpace addresses, SpanTable table) {
        this.addresses = addresses;
        this.table = table;
        this.ahead = new PagePrefaulter(addresses, free);
        openStep();
        take(0, 1); // reserve span 0 for the references to the top-level data structures
    }

    private void openStep() {
        addresses.openStep();
        int end = (int) (addresses.opened() >>> SHIFT);
        free.set(opened, end);
        freeCount += end - opened;
        lowestFree = Math.min(lowestFree, opened);
        opened = end;
    }

    /// Resident bytes, counting every span in use in full.
    long residentBytes() {
        return (long) (opened - freeCount + residentCount) << SHIFT;
    }

    /// Bytes of the spans that are not free.
    long takenBytes() {
        return (long) (opened - freeCount) << SHIFT;
    }

    /// Allocates one span.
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

    /// Allocates `length` consecutive spans.
    ///
    /// @return the first span
    /// @throws MemoryRefusedException if no free range is long enough
    int takeRun(int length) {
        // Prefer resident spans, so that overwriting a large value reuses the pages of an earlier one.
        int used = residentCount >= length ? highestRun(resident, length, MAX_GAPS_SEARCHED) : -1;
        int gap = used >= 0 ? used : findGap(length);
        int first = gap >= 0 ? gap : findRun(length);
        long before = residentBytes();
        take(first, length);
        // Release about as many idle pages as this allocation will fault in. During a script or a load, nothing else
        // returns them to the OS.
        while (hasIdlePages() && residentBytes() > before) {
            purgeHighest();
        }
        return first;
    }

    /// A bounded next-fit search of the gaps between used spans. Always taking the highest addresses would consume each
    /// range [prepared][#prepare] there and drift through the address space, leaving page tables and span table
    /// entries behind.
    private int findGap(int length) {
        int rounds = 0;
        for (int gap = 0; gap < MAX_GAPS_SEARCHED && rounds < 2; gap++) {
            int first = free.nextSetBit(Math.max(nextGap, lowestFree));
            int end = first < 0 ? opened : free.nextClearBit(first);
            if (end >= opened) {
                // The search has reached the free space above the last used span. Wrap around to look for gaps lower
                // down.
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
            // The OS commits no more (strict overcommit), but a full search of the committed range may still succeed.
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

    /// Tries to ensure that `length` consecutive spans are free.
    ///
    /// @return whether they are
    boolean prepare(int length) {
        try {
            return findRun(length) >= 0;
        } catch (MemoryRefusedException _) {
            return false;
        }
    }

    // --- frees deferred by a snapshot ---

    /// Frees a span, or the run that starts there, once the running snapshot has ended.
    void giveAfterSnapshot(int span) {
        waiting = table.link(waiting, span);
    }

    void endSnapshot() {
        reclaimable = table.join(reclaimable, waiting);
        waiting = 0;
    }

    /// Whether [#purge] has work.
    boolean needsPurge() {
        return reclaimable != 0 || hasIdlePages();
    }

    private boolean hasIdlePages() {
        return residentCount > SPARE;
    }

    /// Does one step of reclaiming spans or returning pages to the OS. Takes a millisecond if a huge page must be
    /// split.
    void purge() {
        // Reclaim spans first, so that adjacent ones are released together and few huge pages are split.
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

    /// Reclaims some of the spans that a finished snapshot held.
    ///
    /// @return whether more remain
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

    /// The number of spans needed for the given number of 4 KiB blocks.
    static int spansOf(int blocks) {
        return (blocks + (SIZE >> CopyOnWriteBlocks.SHIFT) - 1) >>> (SHIFT - CopyOnWriteBlocks.SHIFT);
    }
}
