package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;

/// The off-heap layout of a [LinearHashTable], used by the main thread and by snapshot readers. Each field is shown
/// with its byte offset:
///
/// ```
///     header:  0: entry count (long) | 8: bucket count (int) | 16: references to the bucket arrays
///     bucket:  0: a hash byte for each of 12 slots, 0 if empty | 12: overflow bucket | 16: 12 entry references
/// ```
///
/// A bucket is one CPU cache line. Entries fill a bucket chain from the front, without gaps.
final class Buckets {
    static final int SIZE = 64;
    static final int SLOTS = 12;
    static final int FIRST = 8;
    static final Extents EXTENTS = new Extents(SIZE, 3);
    static final int HEADER_SIZE = 16 + EXTENTS.headerBytes();

    private static final int COUNT = 8;
    private static final int EXTENT_REFERENCES = 16;
    private static final int LINK = 12;
    private static final int REFERENCES = 16;

    static long records(DataReader data, long header) {
        return data.getLong(header);
    }

    static int count(DataReader data, long header) {
        return data.getInt(header + COUNT);
    }

    static long countAt(long header) {
        return header + COUNT;
    }

    static long extentsAt(long header) {
        return header + EXTENT_REFERENCES;
    }

    static long bucket(DataReader data, long header, int number) {
        return EXTENTS.at(data, extentsAt(header), number);
    }

    /// Returns the bucket that the hash's low bits select. The table grows by splitting one bucket at a time, so
    /// buckets that are already split use one more bit.
    static long bucketOf(DataReader data, long header, int hash) {
        int buckets = count(data, header);
        int powerOfTwo = Integer.highestOneBit(buckets);
        int number = hash & (2 * powerOfTwo - 1);
        return bucket(data, header, number < buckets ? number : number & (powerOfTwo - 1));
    }

    static long linkAt(long bucket) {
        return bucket + LINK;
    }

    static long slotAt(long bucket, int slot) {
        return bucket + REFERENCES + (long) slot * Integer.BYTES;
    }

    /// Converts a slot's address to its index within the bucket.
    static int slotIndex(long slot) {
        return (int) ((slot & (SIZE - 1)) - REFERENCES) / Integer.BYTES;
    }

    private Buckets() {}
}
