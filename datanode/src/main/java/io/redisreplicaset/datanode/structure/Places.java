package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;

/// References to some of a table's records in numbered places, to draw samples from: those that expire, for
/// example. A record notes the place that it has.
///
/// The last record fills a place that another one gave up, but not while a snapshot runs: that would change a
/// record, and so cost an image, for each one that expires. What stays empty then is filled when somebody comes by
/// ([#fill]); where hardly any place is in use any more, also while a snapshot runs.
public final class Places {
    private static final Extents EXTENTS = new Extents(Integer.BYTES, 4);
    private static final int FIRST = 1 << EXTENTS.firstShift();
    private static final int END = 0;
    private static final int USED = 4;
    private static final int CAPACITY = 8;
    private static final int REFERENCES = 12;
    private static final int HEADER_SIZE = REFERENCES + EXTENTS.headerBytes();

    /// The next extent of a row with fewer places is a small piece.
    private static final int LARGE = 8_000;

    /// Empty places that are taken off the end at once.
    private static final int MOST_TAKEN_OFF = 1024;

    /// With fewer than one place of so many in use a draw would look for too long.
    private static final int MOST_EMPTY = 8;

    private final Memory memory;
    private final int root;
    private final long header;

    /// @param root what [#create] returned
    public Places(Memory memory, int root) {
        this.memory = memory;
        this.root = root;
        this.header = memory.at(root);
    }

    /// @return the reference of an empty row
    public static int create(Memory memory) {
        int root = memory.allocate(HEADER_SIZE);
        memory.fill(memory.at(root), HEADER_SIZE, (byte) 0);
        return root;
    }

    public int root() {
        return root;
    }

    /// Records that have a place.
    public int size() {
        return memory.getInt(header + USED);
    }

    /// Records that have a place, now or in a snapshot.
    static int size(DataReader data, int root) {
        return data.getInt(data.at(root) + USED);
    }

    /// All places in use are below this one.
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

    private long slot(int place) {
        return EXTENTS.at(memory, header + REFERENCES, place);
    }

    /// The record at a place below the end, 0 where it is empty.
    public int at(int place) {
        return memory.getInt(slot(place));
    }

    /// Notes that the record at a place was moved, or replaced by another one.
    public void replace(int place, int record) {
        long slot = slot(place);
        memory.willWrite(slot, Integer.BYTES);
        memory.putInt(slot, record);
    }

    /// Grows ahead of so many records, where the next extent is a large one: who adds a record is in the middle of a
    /// change, and has made sure of small pieces only.
    ///
    /// @param records fewer than the row has where it is large
    /// @throws io.redisreplicaset.datanode.memory.MemoryRefusedException nothing has changed
    public void reserve(int records) {
        int capacity = capacity();
        if (capacity >= LARGE && capacity - end() < records) {
            EXTENTS.add(memory, header + REFERENCES, capacity);
            set(end(), size(), capacity + EXTENTS.inRow(capacity));
        }
    }

    /// Gives a record a place.
    ///
    /// @return which
    public int add(int record) {
        int place = end();
        int capacity = capacity();
        if (place == capacity) {
            EXTENTS.add(memory, header + REFERENCES, place);
            capacity += EXTENTS.inRow(place);
        }
        set(place + 1, size() + 1, capacity);
        replace(place, record);
        return place;
    }

    /// Takes a record's place away.
    ///
    /// @return the record that has this place now and has to note it, 0 for none
    public int remove(int place) {
        replace(place, 0);
        set(end(), size() - 1, capacity());
        return fill(place);
    }

    /// Fills a place with the last record, if it is empty and that is worth an image where a snapshot runs.
    ///
    /// @return the record that has this place now and has to note it, 0 for none
    public int fill(int place) {
        int last = end() - 1;
        for (int i = 0; i < MOST_TAKEN_OFF && last >= 0 && at(last) == 0; i++) {
            last--;
        }
        int moved = 0;
        if (place < last && at(place) == 0 && (!memory.hasSnapshot() || size() < end() / MOST_EMPTY)) {
            moved = at(last);
            if (moved != 0) {
                replace(place, moved);
                replace(last--, 0);
            }
        }
        if (last + 1 < end()) {
            set(last + 1, size(), shrunk(last + 1));
        }
        return moved;
    }

    /// Frees the last extent once all before it are half empty.
    private int shrunk(int end) {
        int capacity = capacity();
        if (end > capacity / 4 || capacity <= FIRST) {
            return capacity;
        }
        int first = (capacity - FIRST) / 2;
        EXTENTS.remove(memory, header + REFERENCES, first);
        return first;
    }

    /// Moves the row's own pieces out of sparse parts of the memory, save its header.
    public void compact() {
        EXTENTS.compact(memory, header + REFERENCES, capacity());
    }

    /// Frees all of it, and none of the records. Nothing may be done with it any more.
    public void dismantle() {
        for (int capacity = capacity(); capacity > 0; ) {
            capacity = (capacity - FIRST) / 2;
            EXTENTS.remove(memory, header + REFERENCES, capacity);
        }
        memory.free(root);
    }
}
