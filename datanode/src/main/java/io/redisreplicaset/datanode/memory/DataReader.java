package io.redisreplicaset.datanode.memory;

/// Reads off-heap data, either live ([Memory], on the main thread) or from a snapshot ([SnapshotView], on another
/// thread).
///
/// Numbers are little-endian and need no alignment. Positions are byte offsets from the start of the memory.
public interface DataReader {
    /// Converts an allocation's reference to its byte position.
    long at(int reference);

    byte getByte(long at);

    short getShort(long at);

    int getInt(long at);

    long getLong(long at);

    void copyOut(long from, byte[] to, int offset, int length);

    /// Copies a value of any size to the heap.
    ///
    /// @param mayRefuse whether even a write command can still fail here, because it has changed nothing
    /// @throws MemoryRefusedException there is no memory for the copy
    default byte[] copyOf(long at, int length, boolean mayRefuse) {
        byte[] copy = new byte[length];
        copyOut(at, copy, 0, length);
        return copy;
    }

    /// Prefetches the start of several allocations into the CPU cache, so that the cache misses overlap.
    void prefetch(int[] references, int from, int to);

    /// Like [#prefetch], for small allocations that are read in full and may end in the next cache line.
    default void prefetchRecords(int[] references, int from, int to) {
        prefetch(references, from, to);
    }

    /// Whether the bytes at position `at` equal the given array range.
    default boolean hasBytes(long at, byte[] bytes, int offset, int length) {
        // Compare from the end, where names such as `user:17` usually differ. The first word may overlap the next.
        if (length >= Long.BYTES) {
            for (int i = length - Long.BYTES; i > 0; i -= Long.BYTES) {
                if (getLong(at + i) != LittleEndian.getLong(bytes, offset + i)) {
                    return false;
                }
            }
            return getLong(at) == LittleEndian.getLong(bytes, offset);
        }
        for (int i = length - 1; i >= 0; i--) {
            if (getByte(at + i) != bytes[offset + i]) {
                return false;
            }
        }
        return true;
    }

    /// Compares two byte ranges lexicographically, as unsigned bytes. A prefix sorts first.
    default int compare(long left, int leftLength, long right, int rightLength) {
        int common = Math.min(leftLength, rightLength);
        int i = 0;
        for (; i <= common - Long.BYTES; i += Long.BYTES) {
            long a = getLong(left + i);
            long b = getLong(right + i);
            if (a != b) {
                return Long.compareUnsigned(Long.reverseBytes(a), Long.reverseBytes(b));
            }
        }
        for (; i < common; i++) {
            int difference = Byte.compareUnsigned(getByte(left + i), getByte(right + i));
            if (difference != 0) {
                return difference;
            }
        }
        return Integer.compare(leftLength, rightLength);
    }
}
