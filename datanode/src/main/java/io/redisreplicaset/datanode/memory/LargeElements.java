package io.redisreplicaset.datanode.memory;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The allocations that hold a very large element of a collection. Commands and loaders copy such an element to the
/// heap, so the data set must leave memory for that while the element exists.
final class LargeElements {
    /// The copies of a smaller element fit in the memory above `maxmemory`, even in the smallest pod.
    static final long MIN_BYTES = 4 << 20;

    private final Map<Integer, Long> sizes = new HashMap<>();
    private final NavigableMap<Long, Integer> countsBySize = new TreeMap<>();

    void add(int reference, long bytes) {
        sizes.put(reference, bytes);
        countsBySize.merge(bytes, 1, Integer::sum);
    }

    /// Does nothing for any other allocation.
    void remove(int reference) {
        Long bytes = sizes.isEmpty() ? null : sizes.remove(reference);
        if (bytes != null) {
            countsBySize.computeIfPresent(bytes, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    long largestBytes() {
        return countsBySize.isEmpty() ? 0 : countsBySize.lastKey();
    }
}
