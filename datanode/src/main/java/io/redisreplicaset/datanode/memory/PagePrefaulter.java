package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// Chooses the pages to prefault ahead of a growing data set. The main thread then avoids page faults, and huge pages
/// can be used, which reduce TLB misses in large hash tables.
///
/// ```
///     | used | partly used | prefaulted | prefaulted | prefaulted | free …        2 MiB each
/// ```
final class PagePrefaulter {
    /// The number of spans in one huge page.
    static final int HUGE_PAGE_SPANS = (2 << 20) / Spans.SIZE;

    /// The prefault distance, in spans.
    static final int SPANS = 3 * HUGE_PAGE_SPANS;

    /// Prefaulting starts at 64 MiB, so that small data sets keep a small RSS.
    private static final int FIRST_SPAN = (64 << 20) / Spans.SIZE;

    private final AddressSpace addresses;
    private final BitSet free;

    /// The range of spans that are prefaulted but not yet used.
    private int from;

    private int to;

    /// @param free which spans are free; only read
    PagePrefaulter(AddressSpace addresses, BitSet free) {
        this.addresses = addresses;
        this.free = free;
    }

    /// Prefaults ahead of `span`. Called when the lowest free span is taken and no free span is resident.
    void reached(int span) {
        if (span < from) {
            return;
        }
        from = span + 1;
        to = Math.max(to, from);
        int next = free.nextSetBit(to);
        if (span >= FIRST_SPAN && next >= 0 && next - span <= SPANS) {
            // Prefault free ranges even if they are smaller than a huge page: a snapshot's copy-on-write blocks go into
            // the small ranges that the previous snapshot freed.
            int stretchEnd = (next / HUGE_PAGE_SPANS + 1) * HUGE_PAGE_SPANS;
            to = next + free.get(next, stretchEnd).nextClearBit(0);
            addresses.prefault((long) next << Spans.SHIFT, (long) (to - next) << Spans.SHIFT);
        }
    }

    /// Adds unused prefaulted spans to `resident` when the data shrinks, so that their pages are returned to the OS.
    ///
    /// @return the number of spans added
    int releaseUnused(BitSet resident) {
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
