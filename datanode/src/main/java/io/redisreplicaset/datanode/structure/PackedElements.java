package io.redisreplicaset.datanode.structure;

import java.util.Arrays;

/// Elements on their way into a [Packed] row, which takes them all in one go.
public final class PackedElements {
    private static final int USUAL_BYTES = 128;

    /// The most that one which is used again and again keeps on the heap, about.
    private static final int MOST_REUSED_BYTES = 4096;

    byte[] bytes;
    int length;
    int size;

    public PackedElements() {
        this(USUAL_BYTES);
    }

    /// @param valueBytes of the first value, which has room at once
    PackedElements(int valueBytes) {
        bytes = new byte[valueBytes + PackedElement.MOST_AROUND];
    }

    /// This one, emptied, where so many elements of so many bytes together are little; otherwise a new one.
    public PackedElements reusedFor(long elements, long valueBytes) {
        if (valueBytes + elements * PackedElement.MOST_AROUND > MOST_REUSED_BYTES) {
            return new PackedElements();
        }
        length = 0;
        size = 0;
        return this;
    }

    public PackedElements add(long number) {
        makeRoom(PackedElement.MOST_AROUND);
        length = PackedElement.encode(number, bytes, length);
        size++;
        return this;
    }

    public PackedElements add(byte[] value, int offset, int valueLength) {
        makeRoom(valueLength + PackedElement.MOST_AROUND);
        length = PackedElement.encode(value, offset, valueLength, bytes, length);
        size++;
        return this;
    }

    /// Adds an element of a row.
    public PackedElements add(PackedReader row, int at) {
        int encoded = row.after(at) - at;
        makeRoom(encoded);
        row.data().copyOut(row.start() + at, bytes, length, encoded);
        length += encoded;
        size++;
        return this;
    }

    public PackedElements addAll(PackedElements other) {
        makeRoom(other.length);
        System.arraycopy(other.bytes, 0, bytes, length, other.length);
        length += other.length;
        size += other.size;
        return this;
    }

    /// With some to spare: a number behind a large value must not double the array.
    private void makeRoom(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more + USUAL_BYTES));
        }
    }
}
