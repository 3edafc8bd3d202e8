package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.KeyLayout;

/// The memory layout of a key and its value: a single allocation, so that a small key costs one cache miss.
///
/// ```
///     byte  encoding, flags
///     3     LRU/LFU field
///     short key length
///     short inline value length
///     [int  key length, if it does not fit a short]
///     [long expiry time, int position in the expiry index]
///     key
///     value: its bytes; or a 64-bit integer; or, above 32 KiB, int reference to a separate allocation, int length;
///            or int root of a collection
/// ```
final class KeyRecord implements KeyLayout {
    static final KeyRecord LAYOUT = new KeyRecord();

    /// The maximum inline value size. Longer values are allocated separately, so that EXPIRE and RENAME never copy
    /// them.
    static final int MAX_VALUE_BYTES = 32 * 1024;

    static final int HEADER_SIZE = 8;
    static final int EXPIRY_SIZE = 12;
    static final int EXTERNAL_SIZE = 8;
    static final int ROOT_SIZE = 4;

    static final int ENCODING = 0x0F;
    static final int HAS_EXPIRY = 0x10;
    static final int IS_EXTERNAL = 0x20;
    static final int HAS_LONG_KEY = 0x40;

    /// Marks a key that a writable replica must expire itself: see [StoredKey#expiresLocally]. The flag is set only
    /// while the key or one of its fields has a TTL.
    static final int EXPIRES_LOCALLY = 0x80;

    private static final int CLOCK_SHIFT = 8;
    private static final long CLOCK = 0xFFFFFF00L;
    private static final int KEY_LENGTH_SHIFT = 32;
    private static final int VALUE_LENGTH_SHIFT = 48;
    private static final int MAX_SHORT = 0xFFFF;

    private KeyRecord() {}

    // Packs the header fields into one long.

    static long header(int flags, int clock, int keyLength, int valueLength) {
        return flags
                | (long) clock << CLOCK_SHIFT
                | (hasLongKey(keyLength) ? 0 : (long) keyLength << KEY_LENGTH_SHIFT)
                | (long) valueLength << VALUE_LENGTH_SHIFT;
    }

    static long withClock(long header, int clock) {
        return (header & ~CLOCK) | (long) clock << CLOCK_SHIFT;
    }

    /// The flag bits of the header's first byte, without the encoding.
    static int flags(long header) {
        return (int) header & (HAS_EXPIRY | IS_EXTERNAL | HAS_LONG_KEY | EXPIRES_LOCALLY);
    }

    static boolean hasLongKey(int keyLength) {
        return keyLength > MAX_SHORT;
    }

    static int clock(long header) {
        return (int) ((header & CLOCK) >>> CLOCK_SHIFT);
    }

    static int valueLength(long header) {
        return (int) (header >>> VALUE_LENGTH_SHIFT);
    }

    static int keyLength(DataReader data, long record, long header) {
        return (header & HAS_LONG_KEY) == 0
                ? (int) (header >>> KEY_LENGTH_SHIFT) & MAX_SHORT
                : data.getInt(record + HEADER_SIZE);
    }

    /// The number of metadata bytes stored before the key name. Only the first byte of `header` is used.
    static int keyOffset(long header) {
        return expiryOffset(header) + ((header & HAS_EXPIRY) == 0 ? 0 : EXPIRY_SIZE);
    }

    static int expiryOffset(long header) {
        return HEADER_SIZE + ((header & HAS_LONG_KEY) == 0 ? 0 : Integer.BYTES);
    }

    // The address of the key name, which the hash table needs for comparisons.

    @Override
    public long keyAt(DataReader data, long record) {
        return record + keyOffset(data.getByte(record));
    }

    @Override
    public int keyLength(DataReader data, long record) {
        return keyLength(data, record, data.getLong(record));
    }
}
