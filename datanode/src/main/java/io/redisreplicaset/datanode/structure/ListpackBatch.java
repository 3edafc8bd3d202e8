package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A batch of encoded elements, to be inserted into a [Listpack] in one operation.
///
/// A large value is not copied into the batch, so its array must not change until the batch is inserted.
public final class ListpackBatch {
    private static final int USUAL_BYTES = 128;

    /// A batch's buffer is reused only for contents up to about this size, so that it never keeps much heap allocated.
    private static final int MAX_REUSED_BYTES = 4096;

    private static final int MIN_BORROWED_BYTES = 64 * 1024;

    /// A large value, which belongs before `bytes[position]`.
    private record Borrowed(int position, ByteBuffer value) {}

    private byte[] bytes;
    private int length;
    private List<Borrowed> borrowed = List.of();
    private int borrowedBytes;
    int size;

    public ListpackBatch() {
        this(USUAL_BYTES);
    }

    /// @param valueBytes the size of the first value that will be added; the buffer is sized to fit it
    ListpackBatch(int valueBytes) {
        bytes = new byte[(valueBytes < MIN_BORROWED_BYTES ? valueBytes : 0) + ListpackEntry.MAX_OVERHEAD];
    }

    /// Returns an empty batch for contents of the given size. Small contents reuse this batch. Large ones get a new
    /// one, so that the reused buffer stays small.
    public ListpackBatch reusedFor(long elements, long valueBytes) {
        if (valueBytes + elements * ListpackEntry.MAX_OVERHEAD > MAX_REUSED_BYTES) {
            return new ListpackBatch();
        }
        if (borrowedBytes > 0) {
            borrowed = List.of();
            borrowedBytes = 0;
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
        if (valueLength >= MIN_BORROWED_BYTES) {
            return borrow(ByteBuffer.wrap(value, offset, valueLength));
        }
        ensureCapacity(valueLength + ListpackEntry.MAX_OVERHEAD);
        length = ListpackEntry.encode(value, offset, valueLength, bytes, length);
        size++;
        return this;
    }

    private ListpackBatch borrow(ByteBuffer value) {
        ensureCapacity(ListpackEntry.MAX_OVERHEAD);
        int head = ListpackEntry.encodeHead(value.remaining(), bytes, length);
        addBorrowed(length + head, value);
        length += head + ListpackEntry.backLength(bytes, length + head, head + value.remaining());
        size++;
        return this;
    }

    private void addBorrowed(int position, ByteBuffer value) {
        if (borrowed.isEmpty()) {
            borrowed = new ArrayList<>();
        }
        borrowed.add(new Borrowed(position, value));
        borrowedBytes += value.remaining();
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
        other.borrowed.forEach(each -> addBorrowed(length + each.position, each.value));
        ensureCapacity(other.length);
        System.arraycopy(other.bytes, 0, bytes, length, other.length);
        length += other.length;
        size += other.size;
        return this;
    }

    /// The size of the encoded elements.
    int length() {
        return length + borrowedBytes;
    }

    void copyTo(Memory memory, long target) {
        if (borrowedBytes == 0) {
            memory.copyIn(bytes, 0, target, length);
        } else {
            boolean _ = allParts(target, (at, part, offset, count) -> {
                memory.copyIn(part, offset, at, count);
                return true;
            });
        }
    }

    /// Whether the [#length] bytes at position `at` are the encoded elements.
    boolean isAt(DataReader data, long at) {
        return borrowedBytes == 0 ? data.hasBytes(at, bytes, 0, length) : allParts(at, data::hasBytes);
    }

    private interface PartVisitor {
        boolean visit(long at, byte[] part, int offset, int count);
    }

    /// Visits the encoded bytes in order, with their positions from `start` on, until the visitor returns false.
    private boolean allParts(long start, PartVisitor visitor) {
        long shift = start;
        int from = 0;
        for (Borrowed each : borrowed) {
            ByteBuffer value = each.value;
            int offset = value.arrayOffset() + value.position();
            if (!visitor.visit(shift + from, bytes, from, each.position - from)
                    || !visitor.visit(shift + each.position, value.array(), offset, value.remaining())) {
                return false;
            }
            shift += value.remaining();
            from = each.position;
        }
        return visitor.visit(shift + from, bytes, from, length - from);
    }

    /// Makes space for `more` bytes, plus a little extra. Without the extra, a small element added after a huge one
    /// would double the buffer.
    private void ensureCapacity(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more + USUAL_BYTES));
        }
    }
}
