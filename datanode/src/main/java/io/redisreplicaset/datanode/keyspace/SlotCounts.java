package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;

/// The number of keys in each hash slot of one database, in cluster mode.
///
/// All slots share one hash table. A table per slot would make it cheap to list a slot's keys, but would cost
/// memory for every key and complicate SCAN, eviction and prefetching.
final class SlotCounts {
    private static final int GROUP_SLOTS = 128;

    private final SlotFilter filter;

    /// Allocated with the first key, because most databases stay empty.
    private int[] keys = {};

    /// The sum of each [#GROUP_SLOTS] counts. A handover counts wide ranges while clients wait, and too rarely for
    /// the JIT compiler to speed that up.
    private long[] groupKeys = {};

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
            groupKeys = new long[HashSlot.COUNT / GROUP_SLOTS];
        }
        int slot = key.hashSlot();
        keys[slot] += change;
        groupKeys[slot / GROUP_SLOTS] += change;
        hiddenKeys += filter.hides(slot) ? change : 0;
    }

    void recountHidden() {
        hiddenKeys = keysIn(filter.hiddenSlots());
    }

    long keysIn(SlotSet slots) {
        if (keys.length == 0) {
            return 0;
        }
        long sum = 0;
        for (SlotSet.Range range : slots.ranges()) {
            for (int slot = range.first(); slot <= range.last(); ) {
                boolean isWholeGroup = slot % GROUP_SLOTS == 0 && slot + GROUP_SLOTS - 1 <= range.last();
                sum += isWholeGroup ? groupKeys[slot / GROUP_SLOTS] : keys[slot];
                slot += isWholeGroup ? GROUP_SLOTS : 1;
            }
        }
        return sum;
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
