package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.BitSet;

/// The hash slots whose keys a shard must leave alone. Outside cluster mode there are none.
///
/// - A *hidden* key is stored here, but its slot is not served here: it is being imported, or awaits cleanup.
/// - A *pinned* key must not be expired or evicted, because it is hidden or its slot is being handed over.
public final class SlotFilter {
    private boolean isEnabled;
    private SlotSet hiddenSlots = SlotSet.EMPTY;
    private BitSet hidden = new BitSet();
    private BitSet held = new BitSet();

    SlotFilter() {}

    boolean isEnabled() {
        return isEnabled;
    }

    void update(SlotSet nextHidden, SlotSet nextHeld) {
        isEnabled = true;
        hiddenSlots = nextHidden;
        hidden = nextHidden.toBitSet();
        held = nextHeld.toBitSet();
    }

    SlotSet hiddenSlots() {
        return hiddenSlots;
    }

    public boolean hides(byte[] key) {
        return !hidden.isEmpty() && hides(HashSlot.of(key));
    }

    public boolean hides(int slot) {
        return hidden.get(slot);
    }

    boolean holds(StoredKey key) {
        return !held.isEmpty() && held.get(key.hashSlot());
    }
}
