package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.HeapBudget;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Byte strings on the heap, in the order in which they were added. Consecutive short ones share a block, because an
/// array of its own would take several times a short string's size.
final class PackedStrings {
    private static final int STRINGS_PER_BLOCK = 256;

    /// With this limit, an offset within a block fits a `char`.
    private static final int MAX_PACKED_BYTES = Character.MAX_VALUE / STRINGS_PER_BLOCK;

    /// The size of a reference in a heap below 32 GiB.
    private static final int REFERENCE_BYTES = 4;

    /// An array's header and padding.
    private static final int ARRAY_BYTES = 24;

    private final HeapBudget budget;
    private final byte[][] blocks;

    /// Where each string ends in its block. A long string takes no space there.
    private final char[] ends;

    /// The strings above [#MAX_PACKED_BYTES], by index. Empty until there is one.
    private byte[] @Nullable [] longStrings = {};

    private int size;

    /// @param capacity how many strings will be added
    PackedStrings(HeapBudget budget, long capacity) {
        long blockCount = Math.ceilDiv(capacity, STRINGS_PER_BLOCK);
        budget.take(capacity * Character.BYTES + blockCount * (REFERENCE_BYTES + ARRAY_BYTES));
        this.budget = budget;
        ends = new char[Math.toIntExact(capacity)];
        blocks = new byte[(int) blockCount][0];
    }

    int size() {
        return size;
    }

    void add(byte[] string) {
        budget.take(string.length);
        int block = size / STRINGS_PER_BLOCK;
        int end = packedStart(size);
        if (string.length > MAX_PACKED_BYTES) {
            addLong(string);
        } else {
            if (end + string.length > blocks[block].length) {
                blocks[block] = Arrays.copyOf(blocks[block], 2 * (end + string.length));
            }
            System.arraycopy(string, 0, blocks[block], end, string.length);
            end += string.length;
        }
        ends[size++] = (char) end;
        if (size % STRINGS_PER_BLOCK == 0) {
            blocks[block] = Arrays.copyOf(blocks[block], end);
        }
    }

    private void addLong(byte[] string) {
        if (longStrings.length == 0) {
            budget.take((long) REFERENCE_BYTES * ends.length);
            longStrings = new byte[ends.length][];
        }
        budget.take(ARRAY_BYTES);
        longStrings[size] = string;
    }

    byte[] get(int index) {
        byte[] whole = longString(index);
        return whole != null ? whole : Arrays.copyOfRange(array(index), from(index), to(index));
    }

    /// Compares two of the strings as unsigned bytes.
    int compare(int a, int b) {
        return Arrays.compareUnsigned(array(a), from(a), to(a), array(b), from(b), to(b));
    }

    private byte @Nullable [] longString(int index) {
        return longStrings.length == 0 ? null : longStrings[index];
    }

    private int packedStart(int index) {
        return index % STRINGS_PER_BLOCK == 0 ? 0 : ends[index - 1];
    }

    private byte[] array(int index) {
        byte[] whole = longString(index);
        return whole != null ? whole : blocks[index / STRINGS_PER_BLOCK];
    }

    private int from(int index) {
        return longString(index) != null ? 0 : packedStart(index);
    }

    private int to(int index) {
        byte[] whole = longString(index);
        return whole != null ? whole.length : ends[index];
    }
}
