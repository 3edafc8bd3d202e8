package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;

/// An array of references to some of a hash table's records, such as keys with a TTL, for random sampling. Each record
/// stores its own slot index.
///
/// A removal moves the last record into the vacated slot, except during a snapshot, when updating that record would
/// cost a copy-on-write for every expired key. Slots left empty are filled later by [#fill]. If nearly all slots are
/// empty, they are filled even during a snapshot.
public final class SamplingIndex {
    private static final Extents EXTENTS = new Extents(Integer.BYTES, 4);
    private static final int FIRST = 1 << EXTENTS.firstShift();
    private static final int END = 0;
    private static final int USED = 4;
    private static final int CAPACITY = 8;
    private static final int REFERENCES = 12;
    private static final int HEADER_SIZE = REFERENCES + EXTENTS.headerBytes();

    /// Below this many slots, `reserve` does nothing: growing the array needs only a small allocation, for which
    /// every write command has already reserved memory.
    private static final int LARGE = 8_000;

    /// The maximum number of empty slots trimmed from the end in one call.
    private static final int MAX_TRIMMED_SLOTS = 1024;

    /// If fewer than one in this many slots is in use, random sampling is too slow. Empty slots are then filled
    /// even during a snapshot, despite the copy-on-write cost.
    private static final int MAX_EMPTY = 8;

    private final Memory memory;
    private final int root;
    private final long header;

    /// @param root the reference returned by [#create]
    public SamplingIndex(Memory memory, int root) {
        this.memory = memory;
        this.root = root;
        this.header = memory.at(root);
    }

    /// @return the reference of a new, empty index
    public static int create(Memory memory) {
        int root = memory.allocate(HEADER_SIZE);
        memory.fill(memory.at(root), HEADER_SIZE, (byte) 0);
        return root;
    }

    public int root() {
        return root;
    }

    /// The number of records in the index.
    public int size() {
        return memory.getInt(header + USED);
    }

    /// The number of records in the index, in live or snapshot data.
    static int size(DataReader data, int root) {
        return data.getInt(data.at(root) + USED);
    }

    /// The exclusive upper bound of the slots in use.
    public int end() {
        return memory.getInt(header + END);
    }

    private int capacity() {
        return memory.getInt(header + CAPACITY);
    }

    private void set(int end, int used, int capacity) {
        memory.willWrite(header, REFERENCES);
        memory.putInt(header + END, end);
        memory.putInt(header + USED, used);
        memory.putInt(header + CAPACITY, capacity);
    }

    private long slot(int index) {
        return EXTENTS.at(memory, header + REFERENCES, index);
    }

    /// Returns the record in a slot below `end()`, or 0 if the slot is empty.
    public int at(int index) {
        return memory.getInt(slot(index));
    }

    /// Updates a slot after its record was moved or replaced.
    public void replace(int index, int record) {
        long slot = slot(index);
        memory.willWrite(slot, Integer.BYTES);
        memory.putInt(slot, record);
    }

    /// Grows the array in advance if adding `records` would need a large allocation. `add` runs in the middle of a
    /// write, which has reserved only small allocations.
    ///
    /// @param records must be less than the capacity of a large array, since it grows only once
    /// @throws io.redisreplicaset.datanode.memory.MemoryRefusedException if out of memory; nothing has changed
    public void reserve(int records) {
        int capacity = capacity();
        if (capacity >= LARGE && capacity - end() < records) {
            EXTENTS.add(memory, header + REFERENCES, capacity);
            set(end(), size(), capacity + EXTENTS.contiguousItems(capacity));
        }
    }

    /// Appends a record.
    ///
    /// @return its slot index
    public int add(int record) {
        int index = end();
        int capacity = capacity();
        if (index == capacity) {
            EXTENTS.add(memory, header + REFERENCES, index);
            capacity += EXTENTS.contiguousItems(index);
        }
        set(index + 1, size() + 1, capacity);
        replace(index, record);
        return index;
    }

    /// Removes the record in a slot.
    ///
    /// @return the record moved into the slot, whose stored index the caller must update; 0 for none
    public int remove(int index) {
        replace(index, 0);
        set(end(), size() - 1, capacity());
        return fill(index);
    }

    /// Moves the last record into the slot if it is empty. During a snapshot this costs a copy-on-write, so it is done
    /// only if the array is very sparse.
    ///
    /// @return the record moved into the slot, whose stored index the caller must update; 0 for none
    public int fill(int index) {
        int last = end() - 1;
        for (int i = 0; i < MAX_TRIMMED_SLOTS && last >= 0 && at(last) == 0; i++) {
            last--;
        }
        int moved = 0;
        if (index < last && at(index) == 0 && (!memory.hasSnapshot() || size() < end() / MAX_EMPTY)) {
            moved = at(last);
            if (moved != 0) {
                replace(index, moved);
                replace(last--, 0);
            }
        }
        if (last + 1 < end()) {
            set(last + 1, size(), shrunk(last + 1));
        }
        return moved;
    }

    /// Shrinks the array by its last allocation if at most 1/4 of the capacity is in use. Returns the new capacity.
    private int shrunk(int end) {
        int capacity = capacity();
        if (end > capacity / 4 || capacity <= FIRST) {
            return capacity;
        }
        int first = EXTENTS.firstOf(capacity - 1);
        EXTENTS.remove(memory, header + REFERENCES, first);
        return first;
    }

    /// Defragments the index's allocations, except its header.
    public void compact() {
        EXTENTS.compact(memory, header + REFERENCES, capacity());
    }

    /// Frees the index, but not its records. It must not be used afterwards.
    public void destroy() {
        for (int capacity = capacity(); capacity > 0; ) {
            capacity = EXTENTS.firstOf(capacity - 1);
            EXTENTS.remove(memory, header + REFERENCES, capacity);
        }
        memory.free(root);
    }
}
