package io.redisreplicaset.datanode.memory;

import java.util.BitSet;

/// Chooses the pages to prefault ahead of a growing data set. The main thread then avoids page faults, and huge pages
/// can be used, which reduce TLB misses in large hash tables.
///
/// ```
///     | used | partly used | prefaulted | prefaulted | prefaulted | free …        2 MiB each
/// ```
final class PagePrefaulter {
    /// The number of spans (64 KiB slabs) in one 2 MiB huge page.
    static final int HUGE_PAGE_SPANS = (2 << 20) / Spans.SIZE;

    /// How far ahead of the allocator pages are faulted in: 6 MiB, counted in 64 KiB spans.
    static final int SPANS = 3 * HUGE_PAGE_SPANS;

    /// Pages are faulted in ahead of use only beyond the first 64 MiB, so that a small data set keeps a small RSS.
    private static final int FIRST_SPAN = (64 << 20) / Spans.SIZE;

    private final AddressSpace addresses;
    private final BitSet free;

    /// The start of the memory range that is prefaulted but not yet used, counted in 64 KiB spans.
    private int from;

    private int to;

    /// @param free one bit per span (64 KiB slab), set if the span is free; this class never modifies it
    PagePrefaulter(AddressSpace addresses, BitSet free) {
        this.addresses = addresses;
        this.free = free;
    }

    /// Faults in the pages that follow `span`, the 64 KiB slab just allocated. Called when the allocator has no
    /// resident memory left to reuse and moves on to fresh pages.
    void reached(int span) {
        if (span < from) {
            return;
        }
        from = span + 1;
        to = Math.max(to, from);
        int next = free.nextSetBit(to);
        if (span >= FIRST_SPAN && next >= 0 && next - span <= SPANS) {
            // Also prefault free ranges smaller than a huge page. A finished snapshot frees many of them, and the next
            // snapshot reuses them for copy-on-write.
            int stretchEnd = (next / HUGE_PAGE_SPANS + 1) * HUGE_PAGE_SPANS;
            to = next + free.get(next, stretchEnd).nextClearBit(0);
            addresses.prefault((long) next << Spans.SHIFT, (long) (to - next) << Spans.SHIFT);
        }
    }

    /// Gives up memory that was prefaulted but never used, when the data shrinks. Its spans (64 KiB slabs) are
    /// added to `resident`, the free memory that is later returned to the OS.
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
