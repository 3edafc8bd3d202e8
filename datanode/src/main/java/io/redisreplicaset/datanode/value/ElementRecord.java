package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.KeyLayout;
import io.redisreplicaset.datanode.structure.SeekPredicate;

/// The memory layout of an element of a large collection, with its value: a hash field's value or a member's score. A
/// field with a TTL also stores its expiry time.
///
/// ```
///     short:  byte flags | byte element length | byte value length | [long expiry] | element | value
///     long:   byte flags | int element length  | int value length  | [long expiry] | element | value
/// ```
final class ElementRecord implements KeyLayout {
    static final ElementRecord LAYOUT = new ElementRecord();

    /// A record of this size always has space for an expiry time, so that a new TTL needs no copy.
    static final int MIN_LARGE_BYTES = 1 << 20;

    private static final int IS_LONG = 1;
    private static final int HAS_TIME = 2;
    private static final int SHORT_HEADER = 3;
    private static final int LONG_HEADER = 9;
    private static final int MAX_SHORT = 0xFF;

    private ElementRecord() {}

    /// Allocates off-heap storage for one collection element and its value, without a TTL. The caller writes their
    /// bytes.
    static int make(Memory memory, int elementLength, int valueLength) {
        return make(memory, elementLength, valueLength, HashValue.NO_TTL);
    }

    static int make(Memory memory, int elementLength, int valueLength, long time) {
        boolean isLong = elementLength > MAX_SHORT || valueLength > MAX_SHORT;
        boolean hasTime = time != HashValue.NO_TTL || (long) elementLength + valueLength >= MIN_LARGE_BYTES;
        int flags = (isLong ? IS_LONG : 0) | (hasTime ? HAS_TIME : 0);
        int record = memory.allocate((long) header(flags) + elementLength + valueLength);
        long at = memory.at(record);
        memory.putByte(at, (byte) flags);
        if (hasTime) {
            memory.putLong(at + timeOffset(flags), time);
        }
        if (isLong) {
            memory.putInt(at + 1, elementLength);
            memory.putInt(at + 5, valueLength);
        } else {
            memory.putByte(at + 1, (byte) elementLength);
            memory.putByte(at + 2, (byte) valueLength);
        }
        return record;
    }

    static boolean isLarge(Memory memory, int record) {
        long at = memory.at(record);
        return (long) LAYOUT.keyLength(memory, at) + valueLength(memory, at) >= MIN_LARGE_BYTES;
    }

    /// Changes the expiry time of a [large][#isLarge] record in place.
    static void setTime(Memory memory, int record, long time) {
        long at = memory.at(record) + LONG_HEADER;
        memory.willWrite(at, Long.BYTES);
        memory.putLong(at, time);
    }

    /// Copies a hash field and its value into a new allocation with a different expiry time.
    static int copy(Memory memory, int record, long time) {
        long at = memory.at(record);
        int elementLength = LAYOUT.keyLength(memory, at);
        int valueLength = valueLength(memory, at);
        int copy = make(memory, elementLength, valueLength, time);
        memory.copy(
                LAYOUT.keyAt(memory, at), LAYOUT.keyAt(memory, memory.at(copy)), (long) elementLength + valueLength);
        return copy;
    }

    /// Copies a record unchanged, after [reserving][Memory#reserveForElement] the memory for inserting it.
    static int duplicate(Memory memory, int record) {
        long at = memory.at(record);
        int flags = memory.getByte(at);
        long bytes = (long) header(flags) + elementLength(memory, at, flags) + valueLength(memory, at, flags);
        memory.reserveForElement(bytes);
        int copy = memory.allocate(bytes);
        memory.copy(at, memory.at(copy), bytes);
        return copy;
    }

    private static int timeOffset(int flags) {
        return (flags & IS_LONG) == 0 ? SHORT_HEADER : LONG_HEADER;
    }

    private static int header(int flags) {
        return timeOffset(flags) + ((flags & HAS_TIME) == 0 ? 0 : Long.BYTES);
    }

    private static int elementLength(DataReader data, long record, int flags) {
        return (flags & IS_LONG) != 0 ? data.getInt(record + 1) : data.getByte(record + 1) & MAX_SHORT;
    }

    /// The field's expiry as Unix time in milliseconds, or [HashValue#NO_TTL] if it has no TTL.
    static long time(DataReader data, long record) {
        int flags = data.getByte(record);
        return (flags & HAS_TIME) == 0 ? HashValue.NO_TTL : data.getLong(record + timeOffset(flags));
    }

    /// Returns the search predicate that finds the element `record` in a B+ tree. The tree is sorted by `number` (a
    /// score or an expiry time), and then by the element's bytes.
    static SeekPredicate orderOf(Memory memory, int record, long number) {
        long at = memory.at(record);
        long elementAt = LAYOUT.keyAt(memory, at);
        int length = LAYOUT.keyLength(memory, at);
        return (otherNumber, other) ->
                otherNumber != number ? otherNumber < number : compare(memory, memory.at(other), elementAt, length) < 0;
    }

    private static int compare(Memory memory, long record, long elementAt, int length) {
        return memory.compare(LAYOUT.keyAt(memory, record), LAYOUT.keyLength(memory, record), elementAt, length);
    }

    @Override
    public long keyAt(DataReader data, long record) {
        return record + header(data.getByte(record));
    }

    @Override
    public int keyLength(DataReader data, long record) {
        return elementLength(data, record, data.getByte(record));
    }

    static long valueAt(DataReader data, long record) {
        int flags = data.getByte(record);
        return record + header(flags) + elementLength(data, record, flags);
    }

    static int valueLength(DataReader data, long record) {
        return valueLength(data, record, data.getByte(record));
    }

    private static int valueLength(DataReader data, long record, int flags) {
        return (flags & IS_LONG) != 0 ? data.getInt(record + 5) : data.getByte(record + 2) & MAX_SHORT;
    }

    static byte[] element(DataReader data, long record) {
        return storedElement(data, record).bytes();
    }

    static byte[] value(DataReader data, long record) {
        return storedValue(data, record).bytes();
    }

    static StoredBytes storedElement(DataReader data, long record) {
        int flags = data.getByte(record);
        return new StoredBytes.InMemory(data, record + header(flags), elementLength(data, record, flags));
    }

    static StoredBytes storedValue(DataReader data, long record) {
        return new StoredBytes.InMemory(data, valueAt(data, record), valueLength(data, record));
    }
}
