package io.redisreplicaset.datanode.type.json.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A growing list of ints. Unlike a doubling array, it never needs more heap than its content.
final class IntPages {
    private static final int PAGE_INTS = 128;

    private final List<int[]> pages = new ArrayList<>();
    private int size;

    int size() {
        return size;
    }

    void add(int value) {
        if (size % PAGE_INTS == 0) {
            pages.add(new int[PAGE_INTS]);
        }
        pages.getLast()[size++ % PAGE_INTS] = value;
    }

    int get(int index) {
        return pages.get(Objects.checkIndex(index, size) / PAGE_INTS)[index % PAGE_INTS];
    }
}
