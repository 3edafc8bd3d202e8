package io.redisreplicaset.datanode.structure;

import java.util.Arrays;

/// A batch of encoded elements, to be inserted into a [Listpack] in one operation.
public final class ListpackBatch {
    private static final int USUAL_BYTES = 128;

    /// A batch's buffer is reused only for contents up to about this size, so that it never keeps much heap allocated.
    private static final int MAX_REUSED_BYTES = 4096;

    byte[] bytes;
    int length;
    int size;

    public ListpackBatch() {
        this(USUAL_BYTES);
    }

    /// @param valueBytes the size of the first value that will be added; the buffer is sized to fit it
    ListpackBatch(int valueBytes) {
        bytes = new byte[valueBytes + ListpackEntry.MAX_OVERHEAD];
    }

    /// Returns an empty batch for contents of the given size. Small contents reuse this batch. Large ones get a new
    /// one, so that the reused buffer stays small.
    public ListpackBatch reusedFor(long elements, long valueBytes) {
        if (valueBytes + elements * ListpackEntry.MAX_OVERHEAD > MAX_REUSED_BYTES) {
            return new ListpackBatch();
        }
        length = 0;
        size = 0;
        return this;
    }

    public ListpackBatch add(long number) {
        ensureCapacity(ListpackEntry.MAX_OVERHEAD);
        length = ListpackEntry.encode(number, bytes, length);
        size++;
        return this;
    }

    public ListpackBatch add(byte[] value, int offset, int valueLength) {
        ensureCapacity(valueLength + ListpackEntry.MAX_OVERHEAD);
        length = ListpackEntry.encode(value, offset, valueLength, bytes, length);
        size++;
        return this;
    }

    /// Adds a copy of the listpack element at offset `at`.
    public ListpackBatch add(ListpackReader listpack, int at) {
        int encoded = listpack.after(at) - at;
        ensureCapacity(encoded);
        listpack.data().copyOut(listpack.start() + at, bytes, length, encoded);
        length += encoded;
        size++;
        return this;
    }

    public ListpackBatch addAll(ListpackBatch other) {
        ensureCapacity(other.length);
        System.arraycopy(other.bytes, 0, bytes, length, other.length);
        length += other.length;
        size += other.size;
        return this;
    }

    /// Makes space for `more` bytes, plus a little extra. Without the extra, a small element added after a huge one
    /// would double the buffer.
    private void ensureCapacity(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more + USUAL_BYTES));
        }
    }
}
