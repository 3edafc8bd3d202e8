package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// Decides which pages are made before growing data reach them. The owner then waits for no page, and they can be huge
/// ones, which spare each lookup in a large table most of its walk through the page tables.
///
/// ```
///     | taken | taken, free | made ahead | made ahead | made ahead | free …        stretches of 2 MiB
/// ```
final class PagesAhead {
    /// Spans of a stretch, which is one huge page.
    static final int STRETCH = (2 << 20) / Spans.SIZE;

    /// How far ahead pages are made.
    static final int SPANS = 3 * STRETCH;

    /// Less data stay small: nothing is made ahead of them.
    private static final int FIRST_SPAN = (64 << 20) / Spans.SIZE;

    private final Addresses addresses;
    private final BitSet free;

    /// The spans that were made last, and that the data have not reached.
    private int from;

    private int to;

    /// @param free which spans are free; only read
    PagesAhead(Addresses addresses, BitSet free) {
        this.addresses = addresses;
        this.free = free;
    }

    /// The lowest free span was taken, and none of the free ones has been used.
    void reached(int span) {
        if (span < from) {
            return;
        }
        from = span + 1;
        to = Math.max(to, from);
        int next = free.nextSetBit(to);
        if (span >= FIRST_SPAN && next >= 0 && next - span <= SPANS) {
            // Less than a stretch where it is a hole: the images of a snapshot go where those of the last one lay.
            int stretchEnd = (next / STRETCH + 1) * STRETCH;
            to = next + free.get(next, stretchEnd).nextClearBit(0);
            addresses.makeAhead((long) next << Spans.SHIFT, (long) (to - next) << Spans.SHIFT);
        }
    }

    /// The data shrink: adds the free spans that were made in vain to those that have pages to give back.
    ///
    /// @return how many were added
    int surrender(BitSet resident) {
        int added = 0;
        for (int span = from; span < to; span++) {
            if (free.get(span) && !resident.get(span)) {
                resident.set(span);
                added++;
            }
        }
        from = 0;
        to = 0;
        return added;
    }
}
