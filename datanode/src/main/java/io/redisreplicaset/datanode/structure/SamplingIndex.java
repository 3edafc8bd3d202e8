package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;

/// An array that points to some of a hash table's entries, such as the keys with a TTL, so that they can be sampled at
/// random. Each entry stores its own array index.
///
/// A removal normally moves the last entry into the freed slot. During a snapshot, updating that entry would cost a
/// copy-on-write for every expired key. So the slot stays empty until [#fill] fills it later. Only a nearly empty array
/// is filled during a snapshot.
public final class SamplingIndex {
    private static final Extents EXTENTS = new Extents(Integer.BYTES, 4);
    private static final int FIRST = 1 << EXTENTS.firstShift();
    private static final int END = 0;
    private static final int USED = 4;
    private static final int CAPACITY = 8;
    private static final int REFERENCES = 12;
    private static final int HEADER_SIZE = REFERENCES + EXTENTS.headerBytes();

    /// An array with at least this many slots must be grown before a write command runs. A smaller one can grow
    /// during the command, using the memory that every write reserves.
    private static final int LARGE = 8_000;

    /// One call drops at most this many empty slots from the end of the array, which keeps the call short.
    private static final int MAX_TRIMMED_SLOTS = 1024;

    /// During a snapshot, removed keys leave gaps in the array, to avoid copy-on-write. Once fewer than 1 in this
    /// many slots is used, the gaps are filled anyway, because random sampling gets too slow.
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

    /// Allocates an empty index, and returns its reference.
    public static int create(Memory memory) {
        int root = memory.allocate(HEADER_SIZE);
        memory.fill(memory.at(root), HEADER_SIZE, (byte) 0);
        return root;
    }

    public int root() {
        return root;
    }

    /// The number of keys in the index.
    public int size() {
        return memory.getInt(header + USED);
    }

    /// Returns the number of keys in the index. `data` can be live memory or a snapshot.
    static int size(DataReader data, int root) {
        return data.getInt(data.at(root) + USED);
    }

    /// All used slots of the array have an index below this. Some slots below it may be empty.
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

    /// Returns the reference to the key at this array index, or 0 if the slot is empty. The index must be below
    /// `end()`.
    public int at(int index) {
        return memory.getInt(slot(index));
    }

    /// Points an array slot at a key's new location in memory, after the key was moved or replaced.
    public void replace(int index, int record) {
        long slot = slot(index);
        memory.willWrite(slot, Integer.BYTES);
        memory.putInt(slot, record);
    }

    /// Grows a large array before a write command adds keys to it. Growing during the command could fail, because a
    /// command reserves memory only for small allocations.
    ///
    /// @param records the number of keys to be added. It must be below the array's capacity, since the array grows
    ///     only once
    /// @throws io.redisreplicaset.datanode.memory.MemoryRefusedException if out of memory; nothing has changed
    public void reserve(int records) {
        int capacity = capacity();
        if (capacity >= LARGE && capacity - end() < records) {
            EXTENTS.add(memory, header + REFERENCES, capacity);
            set(end(), size(), capacity + EXTENTS.contiguousItems(capacity));
        }
    }

    /// Appends a key's reference to the array.
    ///
    /// @return its array index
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

    /// Removes the key at this array index. The array's last key may be moved there to fill the gap.
    ///
    /// @return the moved key, or 0 if none. Each key stores its own index, so the caller must update it
    public int remove(int index) {
        replace(index, 0);
        set(end(), size() - 1, capacity());
        return fill(index);
    }

    /// Fills an empty slot with the array's last key. During a snapshot this costs a copy-on-write, so it is done
    /// only if the array is mostly empty.
    ///
    /// @return the moved key, or 0 if none. Each key stores its own index, so the caller must update it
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

    /// Frees the array's last chunk of memory if the array is at most 1/4 full. Returns the new capacity.
    private int shrunk(int end) {
        int capacity = capacity();
        if (end > capacity / 4 || capacity <= FIRST) {
            return capacity;
        }
        int first = EXTENTS.firstOf(capacity - 1);
        EXTENTS.remove(memory, header + REFERENCES, first);
        return first;
    }

    /// Defragments the index's array. The header does not move, so references to the index stay valid.
    public void compact() {
        EXTENTS.compact(memory, header + REFERENCES, capacity());
    }

    /// Frees the index, which must not be used afterwards. The keys that it points to are not freed.
    public void destroy() {
        for (int capacity = capacity(); capacity > 0; ) {
            capacity = EXTENTS.firstOf(capacity - 1);
            EXTENTS.remove(memory, header + REFERENCES, capacity);
        }
        memory.free(root);
    }
}
