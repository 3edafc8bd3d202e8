package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.HeapBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Byte strings on the heap, in the order in which they were added. Short ones share blocks, because an array of its
/// own would take several times a short string's size.
final class PackedStrings {
    /// A longer string is not copied, and counts as a block of its own.
    private static final int MAX_SHARED_BYTES = 255;

    /// Shared blocks double in size up to this, so that a few strings take little memory.
    private static final int MAX_BLOCK_BYTES = 32 * 1024;

    /// An array's header, its padding and the reference to it.
    private static final int BLOCK_OVERHEAD_BYTES = 32;

    /// The length field of a string that is a whole block.
    private static final char WHOLE_BLOCK = Character.MAX_VALUE;

    private final HeapBudget budget;
    private final List<byte[]> blocks = new ArrayList<>();

    /// For each string: the index of its block in 32 bits, then its offset and its length in 16 bits each.
    private final long[] locations;

    private int size;
    private byte[] shared = new byte[MAX_SHARED_BYTES + 1];
    private int sharedIndex;
    private int sharedUsed;

    /// @param capacity how many strings will be added
    PackedStrings(HeapBudget budget, long capacity) {
        this.budget = budget;
        budget.take(capacity * Long.BYTES);
        locations = new long[Math.toIntExact(capacity)];
        sharedIndex = addBlock(shared);
    }

    int size() {
        return size;
    }

    void add(byte[] string) {
        if (string.length > MAX_SHARED_BYTES) {
            locations[size++] = location(addBlock(string), 0, WHOLE_BLOCK);
            return;
        }
        if (string.length > shared.length - sharedUsed) {
            shared = new byte[Math.min(2 * shared.length, MAX_BLOCK_BYTES)];
            sharedIndex = addBlock(shared);
            sharedUsed = 0;
        }
        System.arraycopy(string, 0, shared, sharedUsed, string.length);
        locations[size++] = location(sharedIndex, sharedUsed, string.length);
        sharedUsed += string.length;
    }

    byte[] get(int index) {
        return length(index) == WHOLE_BLOCK ? block(index) : Arrays.copyOfRange(block(index), from(index), to(index));
    }

    /// Compares two of the strings as unsigned bytes.
    int compare(int a, int b) {
        return Arrays.compareUnsigned(block(a), from(a), to(a), block(b), from(b), to(b));
    }

    private int addBlock(byte[] block) {
        budget.take((long) BLOCK_OVERHEAD_BYTES + block.length);
        blocks.add(block);
        return blocks.size() - 1;
    }

    private static long location(int block, int offset, int length) {
        return ((long) block << Integer.SIZE) | ((long) offset << Character.SIZE) | length;
    }

    private byte[] block(int index) {
        return blocks.get((int) (locations[index] >>> Integer.SIZE));
    }

    private int from(int index) {
        return (char) (locations[index] >>> Character.SIZE);
    }

    private int length(int index) {
        return (char) locations[index];
    }

    private int to(int index) {
        return length(index) == WHOLE_BLOCK ? block(index).length : from(index) + length(index);
    }
}
