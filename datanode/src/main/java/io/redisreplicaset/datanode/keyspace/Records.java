package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.value.Compound;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.ArrayDeque;
import java.util.Deque;

/// Makes, changes and frees the records of keys ([KeyRecord]). For the owner of the data.
final class Records implements KeySample.Notes {
    /// Up to this size a record is written anew rather than changed in place, where a change would cost the
    /// running snapshot an image of 4 KiB.
    private static final int CHEAP_TO_WRITE_ANEW = 1024;

    private final Memory memory;
    private final ValueParts values;

    /// Large values whose keys are gone: they are freed in slices.
    private final Deque<Compound> remains = new ArrayDeque<>();

    Records(ValueParts values) {
        this.memory = values.memory();
        this.values = values;
    }

    /// The value of a key that has many elements. What is moved there is noted in the key's record.
    Compound compound(StoredKey key) {
        return compound(key, (encoding, root) -> holds(key, encoding, root));
    }

    /// @param holder has to see to it that the key's record follows the value: [#holds]
    Compound compound(StoredKey key, Compound.Holder holder) {
        return Compound.of(values, key.encoding(), key.root(), holder);
    }

    void holds(StoredKey key, Encoding encoding, int root) {
        long at = key.valueAt();
        memory.willWrite(at, KeyRecord.ROOT_SIZE);
        memory.putInt(at, root);
        int flags = KeyRecord.flags(key.header()) | encoding.code();
        setHeader(key, KeyRecord.header(flags, key.accessClock(), key.length(), KeyRecord.ROOT_SIZE));
    }

    /// Makes a record whose key and value the caller fills in.
    ///
    /// @param valueLength bytes of the value; 8 for a number
    /// @param room for how many bytes the value has room, at least its length
    /// @param expireAt when the key expires, or [StoredKey#NO_EXPIRY]
    int make(int clock, int keyLength, Encoding encoding, int valueLength, int room, long expireAt) {
        if (room <= KeyRecord.MOST_VALUE_BYTES) {
            return make(encoding.code(), clock, keyLength, valueLength, room, expireAt);
        }
        int value = memory.allocate(room);
        try {
            return makeApart(encoding, clock, keyLength, value, valueLength, expireAt);
        } catch (MemoryRefusedException refused) {
            memory.free(value);
            throw refused;
        }
    }

    /// Makes a record whose value has a piece of its own already; the caller fills in the key.
    int makeApart(Encoding encoding, int clock, int keyLength, int value, int valueLength, long expireAt) {
        int flags = encoding.code() | KeyRecord.IS_APART;
        int record = make(flags, clock, keyLength, KeyRecord.APART_SIZE, KeyRecord.APART_SIZE, expireAt);
        long at = keyAt(record) + keyLength;
        memory.putInt(at, value);
        memory.putInt(at + Integer.BYTES, valueLength);
        return record;
    }

    private int make(int encodingAndApart, int clock, int keyLength, int valueLength, int room, long expireAt) {
        int flags = encodingAndApart
                | (expireAt == StoredKey.NO_EXPIRY ? 0 : KeyRecord.HAS_EXPIRY)
                | (KeyRecord.hasLongKey(keyLength) ? KeyRecord.HAS_LONG_KEY : 0);
        int record = memory.allocate((long) KeyRecord.keyOffset(flags) + keyLength + room);
        long at = memory.at(record);
        memory.putLong(at, KeyRecord.header(flags, clock, keyLength, valueLength));
        if (KeyRecord.hasLongKey(keyLength)) {
            memory.putInt(at + KeyRecord.HEADER_SIZE, keyLength);
        }
        if (expireAt != StoredKey.NO_EXPIRY) {
            memory.putLong(at + KeyRecord.expiryOffset(flags), expireAt);
        }
        return record;
    }

    /// Makes a record that takes over another one's value, for a key that the caller fills in. Of the old one only
    /// the record itself is to be freed then.
    int makeWithValueOf(StoredKey old, int keyLength, long expireAt) {
        if (old.isApart()) {
            int value = memory.reference(old.valueAt());
            return makeApart(old.encoding(), old.accessClock(), keyLength, value, old.valueLength(), expireAt);
        }
        int length = old.valueLength();
        int record = make(old.accessClock(), keyLength, old.encoding(), length, length, expireAt);
        memory.copy(old.valueAt(), keyAt(record) + keyLength, length);
        return record;
    }

    long keyAt(int record) {
        return KeyRecord.LAYOUT.keyAt(memory, memory.at(record));
    }

    /// Where the value of a record stands that was just made.
    long valueAt(int record) {
        long at = memory.at(record);
        long here = keyAt(record) + KeyRecord.LAYOUT.keyLength(memory, at);
        return (memory.getByte(at) & KeyRecord.IS_APART) == 0 ? here : memory.at(memory.getInt(here));
    }

    /// Gives a record another value of the same shape, which the caller fills in, if it has room for it, and not
    /// much too much.
    ///
    /// @return whether it could
    boolean reuse(StoredKey key, int clock, Encoding encoding, int valueLength, long expireAt) {
        boolean hasExpiry = expireAt != StoredKey.NO_EXPIRY;
        if (key.isApart()
                || key.isCompound()
                || hasExpiry != key.hasExpiry()
                || valueLength > KeyRecord.MOST_VALUE_BYTES) {
            return false;
        }
        long at = memory.at(key.record());
        long size = key.valueAt() - at + valueLength;
        long room = memory.sizeOf(key.record());
        if (size > room || size + Long.BYTES + size / 8 <= room || !memory.isFreeToWrite(at, size)) {
            return false;
        }
        memory.willWrite(at, size);
        int flags = KeyRecord.flags(key.header());
        memory.putLong(at, KeyRecord.header(flags | encoding.code(), clock, key.length(), valueLength));
        if (hasExpiry) {
            memory.putLong(at + KeyRecord.expiryOffset(flags), expireAt);
        }
        key.at(key.record());
        return true;
    }

    /// Whether it is better to make a new record than to change some bytes of this one.
    boolean isBetterAnew(StoredKey key, long at, long length) {
        return !memory.isFreeToWrite(at, length) && memory.sizeOf(key.record()) <= CHEAP_TO_WRITE_ANEW;
    }

    /// Bytes that the value of a key has room for.
    long room(StoredKey key) {
        return key.isApart()
                ? memory.sizeOf(memory.reference(key.valueAt()))
                : Math.min(
                        KeyRecord.MOST_VALUE_BYTES,
                        memory.at(key.record()) + memory.sizeOf(key.record()) - key.valueAt());
    }

    /// Notes that a value was edited in place, and has another length.
    void edited(StoredKey key, Encoding encoding, int valueLength) {
        long at = memory.at(key.record());
        int flags = KeyRecord.flags(key.header()) | encoding.code();
        int lengthHere = key.isApart() ? KeyRecord.APART_SIZE : valueLength;
        setHeader(key, KeyRecord.header(flags, key.accessClock(), key.length(), lengthHere));
        if (key.isApart()) {
            long lengthAt = at + KeyRecord.keyOffset(flags) + key.length() + Integer.BYTES;
            memory.willWrite(lengthAt, Integer.BYTES);
            memory.putInt(lengthAt, valueLength);
        }
    }

    void accessClock(StoredKey key, int clock) {
        setHeader(key, KeyRecord.withClock(key.header(), clock));
    }

    void expireLocally(StoredKey key, boolean does) {
        setHeader(key, (key.header() & ~KeyRecord.EXPIRES_LOCALLY) | (does ? KeyRecord.EXPIRES_LOCALLY : 0));
    }

    private void setHeader(StoredKey key, long header) {
        if (header != key.header()) {
            long at = memory.at(key.record());
            memory.willWrite(at, Long.BYTES);
            memory.putLong(at, header);
            key.at(key.record());
        }
    }

    /// Changes the time at which a key expires that has one already.
    void expireAt(StoredKey key, long unixMillis) {
        long at = expiryAt(key.record());
        memory.willWrite(at, Long.BYTES);
        memory.putLong(at, unixMillis);
    }

    boolean hasExpiry(int record) {
        return (memory.getByte(memory.at(record)) & KeyRecord.HAS_EXPIRY) != 0;
    }

    long expiryAt(int record) {
        long at = memory.at(record);
        return at + KeyRecord.expiryOffset(memory.getByte(at));
    }

    /// The place that a record has among those that expire.
    @Override
    public int place(int record) {
        return memory.getInt(expiryAt(record) + Long.BYTES);
    }

    /// Notes the place of a record that expires.
    @Override
    public void place(int record, int place) {
        long at = expiryAt(record) + Long.BYTES;
        memory.willWrite(at, Integer.BYTES);
        memory.putInt(at, place);
    }

    /// Bytes of memory that a key takes, with all that only it leads to.
    ///
    /// @param samples elements of a large value that are looked at, for a guess at all of them
    long sizeOf(StoredKey key, int samples) {
        long apart = key.isApart()
                ? memory.sizeOf(memory.reference(key.valueAt()))
                : key.isCompound() ? compound(key).bytes(samples) : 0;
        return memory.sizeOf(key.record()) + apart;
    }

    /// Frees a record, with all that only it leads to.
    void free(StoredKey key) {
        if (key.isApart()) {
            memory.free(memory.reference(key.valueAt()));
        } else if (key.isCompound()) {
            free(Compound.of(values, key.encoding(), key.root(), Compound.Holder.NOBODY));
        }
        memory.free(key.record());
    }

    /// Frees a value that no key has: a slice of it now, the rest between commands.
    void free(Compound value) {
        if (!value.dismantle()) {
            remains.add(value);
        }
    }

    /// Whether large values of freed records still have memory.
    boolean hasRemains() {
        return !remains.isEmpty();
    }

    /// How many of them there are.
    int remains() {
        return remains.size();
    }

    /// Frees a slice of one.
    ///
    /// @return whether it was the last one of a value
    boolean freeRemains() {
        Compound next = remains.peekFirst();
        boolean isFreed = next != null && next.dismantle();
        if (isFreed) {
            remains.removeFirst();
        }
        return isFreed;
    }
}
