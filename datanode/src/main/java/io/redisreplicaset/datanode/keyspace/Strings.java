package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.Encoding;
import org.jspecify.annotations.Nullable;

/// Write operations on the string values of a database.
public final class Strings {
    /// The maximum string length: Java's array limit, minus space for the reply header.
    public static final int MAX_BYTES = Integer.MAX_VALUE - 1024;

    /// A growing string gets up to 1/16 of spare capacity, in steps of at least 16 bytes.
    private static final int SPARE_DIVISOR = 16;

    private static final int MIN_STEP_BYTES = 16;

    private final Database database;
    private final Memory memory;
    private final Records records;

    Strings(Database database, Memory memory, Records records) {
        this.database = database;
        this.memory = memory;
        this.records = records;
    }

    /// Sets a key to a string, overwriting any value. A canonical decimal integer is stored with the `int` encoding.
    ///
    /// @param expireAt the expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY]
    public StoredKey set(
            byte[] key, int offset, int length, byte[] value, int valueOffset, int valueLength, long expireAt) {
        if (DecimalText.isLong(value, valueOffset, valueLength)) {
            return set(key, offset, length, DecimalText.parse(value, valueOffset, valueLength), expireAt);
        }
        Encoding encoding = Encoding.ofBytes(valueLength);
        StoredKey stored = database.put(key, offset, length, encoding, valueLength, expireAt);
        memory.copyIn(value, valueOffset, stored.valueAt(), valueLength);
        return stored;
    }

    public StoredKey set(byte[] key, byte[] value, long expireAt) {
        return set(key, 0, key.length, value, 0, value.length, expireAt);
    }

    /// Sets a key to a string, never using the `int` encoding.
    public StoredKey setText(byte[] key, int offset, int length, byte[] text, long expireAt) {
        StoredKey stored = database.put(key, offset, length, Encoding.ofBytes(text.length), text.length, expireAt);
        memory.copyIn(text, 0, stored.valueAt(), text.length);
        return stored;
    }

    /// Sets a key to a string with the `raw` encoding, as if it had been modified in place.
    public StoredKey setRaw(byte[] key, int offset, int length, byte[] bytes, int count, long expireAt) {
        StoredKey stored = database.put(key, offset, length, Encoding.RAW, count, expireAt);
        memory.copyIn(bytes, 0, stored.valueAt(), count);
        return stored;
    }

    /// Sets a key to an integer, overwriting any value.
    public StoredKey set(byte[] key, int offset, int length, long number, long expireAt) {
        StoredKey stored = database.put(key, offset, length, Encoding.INT, Long.BYTES, expireAt);
        memory.putLong(stored.valueAt(), number);
        return stored;
    }

    /// Allocates a string of the given length, to be filled in chunks.
    public ChunkedStringBuilder beginChunked(int bytes) {
        memory.requireAffordable(bytes);
        return new ChunkedStringBuilder(memory, bytes);
    }

    /// Sets a key to a string that was built from chunks, overwriting any value.
    public StoredKey set(byte[] key, int offset, int length, ChunkedStringBuilder value, long expireAt) {
        return database.putExternal(key, offset, length, value.finish(), value.length(), expireAt);
    }

    /// Sets a key to an off-heap request argument, without copying it.
    public StoredKey set(byte[] key, int offset, int length, SharedBytes value, long expireAt) {
        int reference = memory.adopt(value);
        try {
            return database.putExternal(key, offset, length, reference, value.length(), expireAt);
        } catch (MemoryRefusedException refused) {
            memory.free(reference);
            throw refused;
        }
    }

    /// Returns part of a string without copying it. The part must be at least [SharedBytes#MIN_BYTES] long. Later
    /// writes to the key do not affect the result, and the caller must release it.
    ///
    /// Sharing keeps the whole string allocated and forces the next write to copy it, so small parts are not
    /// shared.
    ///
    /// @return null if the part is less than half of the string
    public @Nullable SharedBytes share(StoredString value, int from, int count) {
        if (count < value.length() / 2) {
            return null;
        }
        return memory.share(memory.reference(value.at()), value.length()).slice(from, count);
    }

    /// Overwrites an `int`-encoded value in place, which is cheaper than setting the key again.
    ///
    /// @return false if that is not possible; nothing has changed then
    public boolean replaceNumber(StoredKey key, long number) {
        long at = key.valueAt();
        if (key.encoding() != Encoding.INT || !memory.isFreeToWrite(at, Long.BYTES)) {
            return false;
        }
        memory.willWrite(at, Long.BYTES);
        memory.putLong(at, number);
        return true;
    }

    /// Writes bytes into a string, growing it and padding with zeros as SETRANGE does.
    ///
    /// @param at the offset in the string
    public void write(StoredKey key, int at, byte[] source, int offset, int count) {
        memory.copyIn(source, offset, openRange(key, at, count), count);
    }

    public void write(StoredKey key, int at, SharedBytes source) {
        memory.copy(memory.positionOf(source), openRange(key, at, source.length()), source.length());
    }

    /// Prepares to write `count` bytes at offset `at` of the string, growing the string if needed. Returns the
    /// memory address to write to.
    private long openRange(StoredKey key, int at, int count) {
        int before = makeEditable(key, Math.max(key.string().length(), at + count));
        int from = Math.min(before, at);
        memory.willWrite(key.valueAt() + from, (long) at + count - from);
        memory.fill(key.valueAt() + from, at - from, (byte) 0);
        records.edited(key, Encoding.RAW, Math.max(before, at + count));
        return key.valueAt() + at;
    }

    /// Ensures that the string is stored as writable bytes with a capacity of at least `wanted`.
    ///
    /// @return its current length
    private int makeEditable(StoredKey key, int wanted) {
        StoredString string = key.string();
        int length = string.length();
        boolean isNumber = string.isNumber();
        boolean isShared = key.isExternal() && memory.isShared(memory.reference(key.valueAt()));
        boolean staysHere = !isNumber && !isShared && wanted <= records.capacity(key);
        if (staysHere && (key.isExternal() || !records.shouldReallocate(key, key.valueAt(), wanted))) {
            return length;
        }
        int keyLength = key.length();
        // An existing string that grows may grow again, so add spare capacity.
        int capacity = length > 0 && wanted > length ? withSpare(wanted) : wanted;
        if (length > 0 && capacity > KeyRecord.MAX_VALUE_BYTES) {
            memory.requireAffordable(capacity);
        }
        int record = records.make(key.accessClock(), keyLength, Encoding.RAW, length, capacity, key.expireAtMillis());
        memory.copy(key.at(), records.keyAt(record), keyLength);
        long valueAt = records.valueAt(record);
        if (isNumber) {
            memory.copyIn(string.bytes(), 0, valueAt, length);
        } else {
            memory.copy(key.valueAt(), valueAt, length);
        }
        database.replace(key, record, true);
        return length;
    }

    /// Returns the capacity to allocate for a growing string: its length, rounded up.
    ///
    /// The result must depend only on the length, because an RDB does not store capacities. Otherwise the same
    /// writes could need far more memory on a replica, or in an AOF replay, than on the master.
    private static int withSpare(int wanted) {
        long step = Math.max(MIN_STEP_BYTES, Integer.highestOneBit(wanted) / SPARE_DIVISOR);
        return (int) Math.min(Math.ceilDiv(wanted, step) * step, MAX_BYTES);
    }
}
