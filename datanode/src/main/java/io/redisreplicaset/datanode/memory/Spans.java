package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// Which spans of 64 KiB are free, and which of the free ones still have pages behind them.
///
/// Single spans come from low addresses, where pages are if there are any; runs of spans from gaps, or from high ones.
///
/// ```
///   free, no pages --take--> taken --give--> free, resident --tidy--> free, no pages
///                              |                ^       '--take--> taken
///                              |                '-------------settle-------------.
///                              '--giveAfterSnapshot--> waiting --endSnapshot--> settling
/// ```
/// [PagesAhead] has pages made for some of the spans without any. Those are not counted as resident.
final class Spans {
    static final int SHIFT = 16;
    static final int SIZE = 1 << SHIFT;

    /// Free spans that keep their pages: to give one back and touch it again costs some 25 microseconds.
    static final int SPARE = 64;

    /// Most emptied spans or runs that one call takes up again.
    private static final int SETTLED_AT_ONCE = 16;

    /// Gaps that a search for a run looks at while there are addresses that were never opened.
    private static final int GAPS_LOOKED_AT = 256;

    private final Addresses addresses;
    private final SpanTable table;
    private final BitSet free = new BitSet();
    private final BitSet resident = new BitSet();
    private final PagesAhead ahead;
    private int opened;
    private int freeCount;
    private int residentCount;
    private int lowestFree;

    /// Where the search for a gap goes on.
    private int nextGap;

    /// What was emptied while a snapshot runs that may still need it, and what was emptied before that.
    private int waiting;

    private int settling;

    Spans(Addresses addresses, SpanTable table) {
        this.addresses = addresses;
        this.table = table;
        this.ahead = new PagesAhead(addresses, free);
        openStep();
        take(0, 1); // the roots
    }

    private void openStep() {
        addresses.openStep();
        int end = (int) (addresses.opened() >>> SHIFT);
        free.set(opened, end);
        freeCount += end - opened;
        lowestFree = Math.min(lowestFree, opened);
        opened = end;
    }

    /// Bytes with pages behind them, where a span in use counts as a whole.
    long residentBytes() {
        return (long) (opened - freeCount + residentCount) << SHIFT;
    }

    /// Bytes of the spans that are not free.
    long takenBytes() {
        return (long) (opened - freeCount) << SHIFT;
    }

    /// Takes a free span.
    ///
    /// @throws MemoryRefusedException where there is none
    int take() {
        if (freeCount == 0) {
            settle(SETTLED_AT_ONCE);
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

    /// Takes spans in a row.
    ///
    /// @return the first
    /// @throws MemoryRefusedException where there is no such row
    int takeRun(int length) {
        // A large value that replaces another one finds the pages of the one before.
        int used = residentCount >= length ? highestRun(resident, length, GAPS_LOOKED_AT) : -1;
        int gap = used >= 0 ? used : findGap(length);
        int first = gap >= 0 ? gap : findRun(length);
        long before = residentBytes();
        take(first, length);
        // No new pages while old ones lie idle: within a script or a load nobody else gives them back. This
        // gives about as many as the run takes, and the caller is about to fill those.
        while (hasIdlePages() && residentBytes() > before) {
            giveBackHighest();
        }
        return first;
    }

    /// Looks at the next few gaps between taken spans, round and round. Runs that only took the highest addresses would
    /// use up each row that was [prepared][#prepare] there, and so wander through all addresses: those leave page
    /// tables and entries of the span table behind.
    private int findGap(int length) {
        int rounds = 0;
        for (int gap = 0; gap < GAPS_LOOKED_AT && rounds < 2; gap++) {
            int first = free.nextSetBit(Math.max(nextGap, lowestFree));
            int end = first < 0 ? opened : free.nextClearBit(first);
            if (end >= opened) {
                // The free row at the top is no gap.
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
        int first = findOpenedRun(length, addresses.isWhole() ? Integer.MAX_VALUE : GAPS_LOOKED_AT);
        try {
            while (first < 0 && !addresses.isWhole()) {
                openStep();
                first = findOpenedRun(length, 1);
            }
        } catch (MemoryRefusedException _) {
            // The system grants no more (strict overcommit), but a whole search of what is open may still find room.
        }
        if (first < 0) {
            settle(Integer.MAX_VALUE);
            first = findOpenedRun(length, Integer.MAX_VALUE);
        }
        if (first < 0) {
            throw new MemoryRefusedException("no " + ((long) length << SHIFT) + " bytes in a row are free among the "
                    + addresses.opened() + " that can be had for data");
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

    /// Makes sure that so many spans in a row are free.
    ///
    /// @return whether they are
    boolean prepare(int length) {
        try {
            return findRun(length) >= 0;
        } catch (MemoryRefusedException _) {
            return false;
        }
    }

    // --- what a snapshot may still need ---

    /// Gives a span, or the run that begins there, once the running snapshot has ended.
    void giveAfterSnapshot(int span) {
        waiting = table.link(waiting, span);
    }

    void endSnapshot() {
        settling = table.join(settling, waiting);
        waiting = 0;
    }

    /// Whether [#tidy] has work.
    boolean isUntidy() {
        return settling != 0 || hasIdlePages();
    }

    private boolean hasIdlePages() {
        return residentCount > SPARE;
    }

    /// A slice of the work that would take too long at once. It takes a millisecond where a huge page has to be split.
    void tidy() {
        // Settle first, so that neighbours go back together and few huge pages are split.
        if (!settleSome() && hasIdlePages()) {
            giveBackHighest();
        }
    }

    private void giveBackHighest() {
        residentCount += ahead.surrender(resident);
        int end = resident.length();
        int stretch = (end - 1) / PagesAhead.STRETCH * PagesAhead.STRETCH;
        int first = Math.max(resident.previousClearBit(end - 1) + 1, stretch);
        addresses.giveBack((long) first << SHIFT, (long) (end - first) << SHIFT);
        resident.clear(first, end);
        residentCount -= end - first;
    }

    /// Frees some of what a snapshot that has ended was holding.
    ///
    /// @return whether there is more
    boolean settleSome() {
        settle(SETTLED_AT_ONCE);
        return settling != 0;
    }

    private void settle(int most) {
        for (int i = 0; i < most && settling != 0; i++) {
            int span = settling;
            settling = table.unlink(settling, span);
            give(span, table.sizeClass(span) == SpanTable.RUN ? spansOf(table.count(span)) : 1);
        }
    }

    /// Spans that hold so many blocks.
    static int spansOf(int blocks) {
        return (blocks + (SIZE >> Images.SHIFT) - 1) >>> (SHIFT - Images.SHIFT);
    }
}
