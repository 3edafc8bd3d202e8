package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.ListpackReader;

/// A zero-copy view of bytes in live or snapshot data, to be read in chunks: an element may be too large to copy to the
/// heap. Valid until its value changes.
public interface StoredBytes {
    int length();

    /// Copies `count` bytes, starting at `from`, into the array.
    void copyOut(int from, byte[] to, int offset, int count);

    /// Copies all bytes into a new array.
    default byte[] bytes() {
        byte[] bytes = new byte[length()];
        copyOut(0, bytes, 0, bytes.length);
        return bytes;
    }

    /// Returns a listpack element as a string, with integers formatted in decimal.
    static StoredBytes of(ListpackReader listpack, int element) {
        return listpack.isNumber(element)
                ? new OnHeap(listpack.bytes(element))
                : new InMemory(listpack.data(), listpack.stringAt(element), listpack.contentLength(element));
    }

    record InMemory(DataReader data, long at, int length) implements StoredBytes {
        @Override
        public void copyOut(int from, byte[] to, int offset, int count) {
            data.copyOut(at + from, to, offset, count);
        }

        @Override
        public byte[] bytes() {
            return data.copyOf(at, length, false);
        }
    }

    /// Bytes that have no off-heap form, such as the decimal text of a stored integer.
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
