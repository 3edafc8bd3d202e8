package io.redisreplicaset.datanode.memory;

import java.util.Arrays;

/// The address ranges that a command has announced for writing. None contains another, so both arrays are sorted.
///
/// A `TreeMap` would disturb the tests that measure a command's heap allocation.
final class AnnouncedRanges {
    private long[] starts = new long[32];
    private long[] ends = new long[32];
    private int count;

    /// Whether a single range contains this one.
    boolean covers(long from, long to) {
        int last = countBelow(starts, from + 1) - 1;
        return last >= 0 && to <= ends[last];
    }

    void add(long from, long to) {
        if (covers(from, to)) {
            return;
        }
        removeWithin(from, to);
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, count * 2);
            ends = Arrays.copyOf(ends, count * 2);
        }
        int index = countBelow(starts, from);
        moveTail(index, index + 1);
        starts[index] = from;
        ends[index] = to;
    }

    void removeWithin(long from, long to) {
        int first = countBelow(starts, from);
        int end = countBelow(ends, to + 1);
        if (first < end) {
            moveTail(end, first);
        }
    }

    void clear() {
        count = 0;
    }

    private int countBelow(long[] sorted, long address) {
        int index = Arrays.binarySearch(sorted, 0, count, address);
        return index >= 0 ? index : -index - 1;
    }

    private void moveTail(int from, int to) {
        System.arraycopy(starts, from, starts, to, count - from);
        System.arraycopy(ends, from, ends, to, count - from);
        count += to - from;
    }
}
