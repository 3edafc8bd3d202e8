package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;

/// An array that grows without moving its items. They are stored in extents, allocations that double in size. The
/// extent references are an int array in the header of the owning structure.
///
/// A large extent is allocated one segment at a time, and the header refers to an int array of its segments. Otherwise
/// one insert could add a quarter to the data's size, which is more than a full data node has free or can load.
///
/// @param itemBytes the size of an item
/// @param firstShift log2 of the number of items in the first extent
record Extents(int itemBytes, int firstShift) {
    private static final int SEGMENT_SHIFT = 15;
    private static final int SEGMENT_ITEMS = 1 << SEGMENT_SHIFT;

    /// The bytes that the owning structure must reserve in its header for the references to this array's allocations.
    int headerBytes() {
        return (Integer.SIZE - firstShift) * Integer.BYTES;
    }

    /// Biases an item's index by the length of the first extent (allocation). Extents double in size, so the
    /// result's highest bit selects the extent, and the other bits are the index within it.
    private int number(int item) {
        return item + (1 << firstShift);
    }

    private long slotOf(long header, int number) {
        return header + (long) (Integer.SIZE - 1 - firstShift - Integer.numberOfLeadingZeros(number)) * Integer.BYTES;
    }

    private static boolean isSegmented(int number) {
        return number >= 2 * SEGMENT_ITEMS;
    }

    /// The capacity, in items, of the allocation that holds an item.
    private static int allocationItems(int number) {
        return Math.min(SEGMENT_ITEMS, Integer.highestOneBit(number));
    }

    /// Returns the address that stores the reference to the allocation holding an item.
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

    /// Whether an item is the first in one of the allocations that make up the array.
    boolean isFirst(int item) {
        return firstOf(item) == item;
    }

    /// The index of the first item in the same allocation as `item`.
    int firstOf(int item) {
        return item - indexInAllocation(number(item));
    }

    /// The number of contiguous items from `item` to the end of the allocation that holds it.
    int contiguousItems(int item) {
        int number = number(item);
        return allocationItems(number) - indexInAllocation(number);
    }

    /// Grows the array by one allocation, which starts at item `first`. If that fails, nothing changes.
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

    /// Shrinks the array by freeing its last allocation, which starts at item `first`.
    void remove(Memory memory, long header, int first) {
        int number = number(first);
        memory.free(memory.getInt(allocationSlot(memory, header, number)));
        if (isFirstSegment(number)) {
            memory.free(memory.getInt(slotOf(header, number)));
        }
    }

    /// Defragments the array's small allocations, and the tables that refer to its large ones. Large allocations
    /// cause no fragmentation.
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
