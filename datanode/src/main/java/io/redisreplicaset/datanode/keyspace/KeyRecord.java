package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.KeyLayout;

/// How a key lies in memory together with its value: one piece, so that a small key costs one miss of the cache.
///
/// ```
///     byte  encoding, flags
///     3     access clock
///     short length of the key
///     short length of the value here
///     [int  length of the key, where a short is too small]
///     [long expiry, int place among the keys that expire]
///     key
///     value: its bytes; or a number of 64 bits; or, above 32 KiB, int reference of its own piece, int length;
///            or int root of a value of many elements
/// ```
final class KeyRecord implements KeyLayout {
    static final KeyRecord LAYOUT = new KeyRecord();

    /// Longer values have a piece of their own: a new expiry time or a new name never copies them.
    static final int MOST_VALUE_BYTES = 32 * 1024;

    static final int HEADER_SIZE = 8;
    static final int EXPIRY_SIZE = 12;
    static final int APART_SIZE = 8;
    static final int ROOT_SIZE = 4;

    static final int ENCODING = 0x0F;
    static final int HAS_EXPIRY = 0x10;
    static final int IS_APART = 0x20;
    static final int HAS_LONG_KEY = 0x40;

    /// Only while the key or a field of it has an expiry time: see [StoredKey#expiresLocally].
    static final int EXPIRES_LOCALLY = 0x80;

    private static final int CLOCK_SHIFT = 8;
    private static final long CLOCK = 0xFFFFFF00L;
    private static final int KEY_LENGTH_SHIFT = 32;
    private static final int VALUE_LENGTH_SHIFT = 48;
    private static final int MOST_SHORT = 0xFFFF;

    private KeyRecord() {}

    // What the header holds, as one number.

    static long header(int flags, int clock, int keyLength, int valueLength) {
        return flags
                | (long) clock << CLOCK_SHIFT
                | (hasLongKey(keyLength) ? 0 : (long) keyLength << KEY_LENGTH_SHIFT)
                | (long) valueLength << VALUE_LENGTH_SHIFT;
    }

    static long withClock(long header, int clock) {
        return (header & ~CLOCK) | (long) clock << CLOCK_SHIFT;
    }

    /// The first byte without the encoding.
    static int flags(long header) {
        return (int) header & (HAS_EXPIRY | IS_APART | HAS_LONG_KEY | EXPIRES_LOCALLY);
    }

    static boolean hasLongKey(int keyLength) {
        return keyLength > MOST_SHORT;
    }

    static int clock(long header) {
        return (int) ((header & CLOCK) >>> CLOCK_SHIFT);
    }

    static int valueLength(long header) {
        return (int) (header >>> VALUE_LENGTH_SHIFT);
    }

    static int keyLength(DataReader data, long record, long header) {
        return (header & HAS_LONG_KEY) == 0
                ? (int) (header >>> KEY_LENGTH_SHIFT) & MOST_SHORT
                : data.getInt(record + HEADER_SIZE);
    }

    /// Bytes before the key. Also the first byte of a header alone tells.
    static int keyOffset(long header) {
        return expiryOffset(header) + ((header & HAS_EXPIRY) == 0 ? 0 : EXPIRY_SIZE);
    }

    static int expiryOffset(long header) {
        return HEADER_SIZE + ((header & HAS_LONG_KEY) == 0 ? 0 : Integer.BYTES);
    }

    // What a table has to know.

    @Override
    public long keyAt(DataReader data, long record) {
        return record + keyOffset(data.getByte(record));
    }

    @Override
    public int keyLength(DataReader data, long record) {
        return keyLength(data, record, data.getLong(record));
    }
}
