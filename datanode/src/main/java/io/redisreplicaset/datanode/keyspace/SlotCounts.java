package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.slots.HashSlot;

/// The number of keys in each hash slot of one database, in cluster mode.
///
/// All slots share one hash table. A table per slot would make it cheap to list a slot's keys, but would cost
/// memory for every key and complicate SCAN, eviction and prefetching.
final class SlotCounts {
    private final SlotFilter filter;

    /// Allocated with the first key, because most databases stay empty.
    private int[] keys = {};

    private long hiddenKeys;

    SlotCounts(SlotFilter filter) {
        this.filter = filter;
    }

    /// Counts a key that was added (`change` is 1) or is being removed (-1).
    void count(StoredKey key, int change) {
        if (!filter.isEnabled()) {
            return;
        }
        if (keys.length == 0) {
            keys = new int[HashSlot.COUNT];
        }
        int slot = key.hashSlot();
        keys[slot] += change;
        hiddenKeys += filter.hides(slot) ? change : 0;
    }

    void recountHidden() {
        hiddenKeys = 0;
        for (int slot = 0; slot < keys.length; slot++) {
            hiddenKeys += filter.hides(slot) ? keys[slot] : 0;
        }
    }

    int keysIn(int slot) {
        return keys.length == 0 ? 0 : keys[slot];
    }

    long hiddenKeys() {
        return hiddenKeys;
    }

    boolean isHidden(StoredKey key) {
        return hiddenKeys > 0 && filter.hides(key.hashSlot());
    }

    boolean isPinned(StoredKey key) {
        return isHidden(key) || filter.holds(key);
    }
}
