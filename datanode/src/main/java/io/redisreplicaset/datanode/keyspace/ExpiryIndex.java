package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.structure.SamplingIndex;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// An expiry index for random sampling, of either the keys with a TTL or the hashes with field TTLs. It is an array
/// that may have empty slots, and each key stores its own position.
public final class ExpiryIndex {
    /// Each key remembers its own position in the expiry index. This interface reads and writes that position.
    interface PositionStore {
        int position(int record);

        void position(int record, int position);
    }

    private final KeyViews views;
    private final PositionStore positionStore;
    private SamplingIndex slots;

    ExpiryIndex(KeyViews views, PositionStore positionStore, SamplingIndex slots) {
        this.views = views;
        this.positionStore = positionStore;
        this.slots = slots;
    }

    /// Switches to the expiry array of the database's new contents, for example after FLUSHDB or SWAPDB.
    void refresh(SamplingIndex newSlots) {
        slots = newSlots;
    }

    /// The number of keys in the index.
    public int size() {
        return slots.size();
    }

    /// The end of the used part of the index array. All keys are at lower positions.
    public int end() {
        return slots.end();
    }

    /// The key at an index position; null if the slot is empty.
    public @Nullable StoredKey at(int position) {
        if (position >= slots.end()) {
            return null;
        }
        int record = slots.at(position);
        if (record == 0) {
            record = slots.fill(position);
            storePosition(record, position);
        }
        return record == 0 ? null : views.next().of(record);
    }

    /// A random key; null if the index is empty.
    public @Nullable StoredKey random(RandomGenerator random) {
        while (slots.size() > 0) {
            // This loop cannot run forever: whenever `at` hits an empty slot, it compacts the array, leaving fewer
            // empty slots.
            StoredKey key = at(random.nextInt(slots.end()));
            if (key != null) {
                return key;
            }
        }
        return null;
    }

    private void storePosition(int record, int position) {
        if (record != 0) {
            positionStore.position(record, position);
        }
    }

    int positionOf(int record) {
        return positionStore.position(record);
    }

    /// Preallocates slots for `keys` more keys: see [SamplingIndex#reserve].
    void reserve(int keys) {
        slots.reserve(keys);
    }

    void add(int record) {
        storePosition(record, slots.add(record));
    }

    /// Updates a key's index entry after the key has moved in memory. The caller must store `position` in the moved
    /// key.
    void replace(int position, int record) {
        slots.replace(position, record);
    }

    void remove(int position) {
        storePosition(slots.remove(position), position);
    }
}
