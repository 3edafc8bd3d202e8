package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;

/// An intset: a small set of integers, sorted and all stored at the width of the widest.
///
/// ```
///     int count | byte width: 2, 4 or 8 | the numbers
/// ```
final class Intset {
    private static final int WIDTH = 4;
    private static final int HEADER = 5;

    private final Memory memory;
    private int reference;

    Intset(Memory memory, int reference) {
        this.memory = memory;
        this.reference = reference;
    }

    static Intset create(Memory memory) {
        return create(memory, 0, Short.BYTES);
    }

    private static Intset create(Memory memory, int count, int width) {
        int reference = memory.allocate(HEADER + (long) count * width);
        memory.putInt(memory.at(reference), count);
        memory.putByte(memory.at(reference) + WIDTH, (byte) width);
        return new Intset(memory, reference);
    }

    int reference() {
        return reference;
    }

    static int size(DataReader data, long intset) {
        return data.getInt(intset);
    }

    static long at(DataReader data, long intset, int index) {
        int width = data.getByte(intset + WIDTH);
        long at = intset + HEADER + (long) index * width;
        return switch (width) {
            case Short.BYTES -> data.getShort(at);
            case Integer.BYTES -> data.getInt(at);
            default -> data.getLong(at);
        };
    }

    private void put(int index, long number) {
        int width = width();
        long at = start() + HEADER + (long) index * width;
        switch (width) {
            case Short.BYTES -> memory.putShort(at, (short) number);
            case Integer.BYTES -> memory.putInt(at, (int) number);
            default -> memory.putLong(at, number);
        }
    }

    private long start() {
        return memory.at(reference);
    }

    private int width() {
        return memory.getByte(start() + WIDTH);
    }

    private static int widthOf(long number) {
        return number == (short) number ? Short.BYTES : number == (int) number ? Integer.BYTES : Long.BYTES;
    }

    int size() {
        return size(memory, start());
    }

    long at(int index) {
        return at(memory, start(), index);
    }

    /// Returns the number's index, or `-1 - insertion point` if it is absent.
    int find(long number) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long there = at(middle);
            if (there == number) {
                return middle;
            }
            if (there < number) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1 - low;
    }

    /// Adds a number unless already present, and returns whether the number was added.
    boolean add(long number) {
        int found = find(number);
        if (found >= 0) {
            return false;
        }
        int index = -1 - found;
        int size = size();
        int width = Math.max(width(), widthOf(number));
        long capacity = memory.sizeOf(reference);
        if (width == width() && HEADER + (size + 1L) * width <= capacity && isFreeToWrite(size + 1)) {
            long at = start() + HEADER + (long) index * width;
            memory.willWrite(start(), HEADER);
            memory.willWrite(at, (size + 1L - index) * width);
            memory.copy(at, at + width, (long) (size - index) * width);
            memory.putInt(start(), size + 1);
        } else {
            Intset larger = create(memory, size + 1, width);
            for (int i = 0; i < size; i++) {
                larger.put(i < index ? i : i + 1, at(i));
            }
            memory.free(reference);
            reference = larger.reference;
        }
        put(index, number);
        return true;
    }

    /// Whether the intset can be changed in place without first copying its memory for a running snapshot.
    /// Allocating a new intset is cheaper than that copy.
    private boolean isFreeToWrite(int size) {
        return memory.isFreeToWrite(start(), HEADER + (long) size * width());
    }

    /// Removes a number, and returns whether the number was present.
    boolean remove(long number) {
        int index = find(number);
        if (index < 0) {
            return false;
        }
        int size = size();
        int width = width();
        long at = start() + HEADER + (long) index * width;
        memory.willWrite(start(), HEADER);
        memory.willWrite(at, (long) (size - index) * width);
        memory.copy(at + width, at, (size - 1L - index) * width);
        memory.putInt(start(), size - 1);
        return true;
    }

    Intset copy() {
        int size = size();
        Intset copy = create(memory, size, width());
        memory.copy(start(), copy.start(), HEADER + (long) size * width());
        return copy;
    }

    int compact() {
        if (memory.isSparse(reference)) {
            reference = memory.move(reference);
        }
        return reference;
    }
}
