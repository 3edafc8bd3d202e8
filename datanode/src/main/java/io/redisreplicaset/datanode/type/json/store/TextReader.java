package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads a string value once, from start to end, whether it is inline or a tree.
final class TextReader {
    private static final int COMPARED_BYTES = 1024;

    private final DataReader data;
    private @Nullable TreeIterator chunks;
    private long at;
    private int leftInPiece;
    private int left;

    /// @param value the position of the string's tag
    TextReader(DataReader data, long value) {
        this(data, data, value);
    }

    private TextReader(DataReader trees, DataReader values, long value) {
        int tag = Packed.tag(values, value);
        if (Packed.isTree(tag)) {
            data = trees;
            chunks = TreeHeader.iterator(trees, Packed.tree(values, value));
            left = (int) chunks.size();
        } else {
            data = values;
            at = value + Packed.textOffset(tag);
            left = (tag == Packed.CONSTANT_STRING ? values.getInt(value + 1) : Packed.length(values, value))
                    - Packed.textOffset(tag);
            leftInPiece = left;
        }
    }

    /// Reads a string in a buffer. If it is a tree, that is in `trees`.
    static TextReader ofBuffer(DataReader trees, PackedBuffer values, int value) {
        return new TextReader(trees, values, value);
    }

    /// The number of bytes that have not been read.
    int left() {
        return left;
    }

    /// Reads exactly `length` bytes.
    void read(byte[] target, int offset, int length) {
        for (int done = 0; done < length; ) {
            if (leftInPiece == 0 && chunks != null && chunks.next()) {
                at = Block.start(data, chunks.record());
                leftInPiece = chunks.weight();
            }
            int count = Math.min(length - done, leftInPiece);
            data.copyOut(at, target, offset + done, count);
            at += count;
            leftInPiece -= count;
            done += count;
        }
        left -= length;
    }

    /// Fills as much of `target` as the rest allows, and returns the number of bytes read.
    int read(byte[] target) {
        int count = Math.min(left, target.length);
        read(target, 0, count);
        return count;
    }

    byte[] toBytes() {
        byte[] text = new byte[left];
        read(text, 0, text.length);
        return text;
    }

    boolean matches(byte[] text) {
        return left == text.length && Arrays.equals(toBytes(), text);
    }

    /// Compares lexicographically, as unsigned bytes.
    int compareTo(TextReader other) {
        int longer = Math.max(left, other.left);
        byte[] mine = new byte[Math.min(longer, COMPARED_BYTES)];
        byte[] theirs = new byte[mine.length];
        int order = 0;
        while (order == 0 && (left > 0 || other.left > 0)) {
            order = Arrays.compareUnsigned(mine, 0, read(mine), theirs, 0, other.read(theirs));
        }
        return order;
    }
}
