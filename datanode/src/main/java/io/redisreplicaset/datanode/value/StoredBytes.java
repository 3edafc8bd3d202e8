package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.PackedReader;

/// Bytes where they lie, now or in a snapshot, for whoever reads them in parts: an element may have megabytes, and the
/// heap may have no room for a copy. They are good for as long as their value does not change.
public interface StoredBytes {
    int length();

    /// Copies a part of them.
    void copyOut(int from, byte[] to, int offset, int count);

    /// A copy of all of them.
    default byte[] bytes() {
        byte[] bytes = new byte[length()];
        copyOut(0, bytes, 0, bytes.length);
        return bytes;
    }

    /// An element of a packed row, as a client sees it.
    static StoredBytes of(PackedReader row, int element) {
        return row.isNumber(element)
                ? new OnHeap(row.bytes(element))
                : new InMemory(row.data(), row.stringAt(element), row.contentLength(element));
    }

    record InMemory(DataReader data, long at, int length) implements StoredBytes {
        @Override
        public void copyOut(int from, byte[] to, int offset, int count) {
            data.copyOut(at + from, to, offset, count);
        }
    }

    /// Bytes that lie nowhere as they are: the text of a number.
    final class OnHeap implements StoredBytes {
        private final byte[] bytes;

        public OnHeap(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public int length() {
            return bytes.length;
        }

        @Override
        public void copyOut(int from, byte[] to, int offset, int count) {
            System.arraycopy(bytes, from, to, offset, count);
        }
    }
}
