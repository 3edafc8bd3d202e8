package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;

/// An off-heap array that grows without moving its items. It consists of chunks called *extents*, each twice as large
/// as the one before. The structure that owns the array keeps their references in its header.
///
/// A large extent is allocated in fixed-size segments as it fills, and the header then refers to a table of them.
/// Otherwise one insert could raise memory use by a quarter, which a nearly full node could neither allocate nor load.
///
/// @param itemBytes the size of an item
/// @param firstShift log2 of the number of items in the first extent
record Extents(int itemBytes, int firstShift) {
    private static final int SEGMENT_SHIFT = 15;
    private static final int SEGMENT_ITEMS = 1 << SEGMENT_SHIFT;

    /// The size in bytes of the table that points to the array's chunks. The structure that owns the array keeps
    /// this table in its header.
    int headerBytes() {
        return (Integer.SIZE - firstShift) * Integer.BYTES;
    }

    /// Returns a number that locates an item: its highest bit identifies the chunk, and the other bits are the index
    /// in that chunk. This works because the chunks' lengths are successive powers of two.
    private int number(int item) {
        return item + (1 << firstShift);
    }

    private long slotOf(long header, int number) {
        return header + (long) (Integer.SIZE - 1 - firstShift - Integer.numberOfLeadingZeros(number)) * Integer.BYTES;
    }

    private static boolean isSegmented(int number) {
        return number >= 2 * SEGMENT_ITEMS;
    }

    /// The array is stored in chunks. Returns how many items fit in the chunk that holds the given item.
    private static int allocationItems(int number) {
        return Math.min(SEGMENT_ITEMS, Integer.highestOneBit(number));
    }

    /// The array is stored in chunks. Returns the address of the pointer to the given item's chunk.
    private long allocationSlot(DataReader data, long header, int number) {
        long slot = slotOf(header, number);
        if (!isSegmented(number)) {
            return slot;
        }
        int segment = (number - Integer.highestOneBit(number)) >>> SEGMENT_SHIFT;
        return data.at(data.getInt(slot)) + (long) segment * Integer.BYTES;
    }

    private static boolean isFirstSegment(int number) {
        return isSegmented(number) && Integer.bitCount(number) == 1;
    }

    private static int indexInAllocation(int number) {
        return number & (allocationItems(number) - 1);
    }

    long at(DataReader data, long header, int item) {
        int number = number(item);
        int allocation = data.getInt(allocationSlot(data, header, number));
        return data.at(allocation) + (long) indexInAllocation(number) * itemBytes;
    }

    /// Whether the item at this index starts a new memory chunk of the array.
    boolean isFirst(int item) {
        return firstOf(item) == item;
    }

    /// The array is stored in chunks. Returns the index at which the chunk that holds `item` starts.
    int firstOf(int item) {
        return item - indexInAllocation(number(item));
    }

    /// The array is stored in chunks. Returns the number of items from `item` to the end of its chunk.
    int contiguousItems(int item) {
        int number = number(item);
        return allocationItems(number) - indexInAllocation(number);
    }

    /// Grows the array by allocating a chunk for the items from index `first` on. If memory runs out, nothing changes.
    void add(Memory memory, long header, int first) {
        int number = number(first);
        int allocation = memory.allocate((long) allocationItems(number) * itemBytes);
        if (isFirstSegment(number)) {
            int segments = number >>> SEGMENT_SHIFT;
            try {
                store(memory, slotOf(header, number), memory.allocate((long) segments * Integer.BYTES));
            } catch (MemoryRefusedException refused) {
                memory.free(allocation);
                throw refused;
            }
        }
        store(memory, allocationSlot(memory, header, number), allocation);
    }

    /// Shrinks the array by freeing its last chunk, which starts at index `first`.
    void remove(Memory memory, long header, int first) {
        int number = number(first);
        memory.free(memory.getInt(allocationSlot(memory, header, number)));
        if (isFirstSegment(number)) {
            memory.free(memory.getInt(slotOf(header, number)));
        }
    }

    /// Defragments the array by moving its small chunks and its pointer tables. Large chunks stay in place, because
    /// they cause no fragmentation.
    void compact(Memory memory, long header, int items) {
        for (int first = 0; first < items; first += number(first)) {
            long slot = slotOf(header, number(first));
            int extent = memory.getInt(slot);
            if (memory.isSparse(extent)) {
                store(memory, slot, memory.move(extent));
            }
        }
    }

    private static void store(Memory memory, long slot, int reference) {
        memory.willWrite(slot, Integer.BYTES);
        memory.putInt(slot, reference);
    }
}
