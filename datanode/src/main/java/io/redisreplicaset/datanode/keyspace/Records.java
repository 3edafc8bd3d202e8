package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.ArrayDeque;
import java.util.Deque;

/// Allocates, updates and frees key records ([KeyRecord]). Main thread only.
final class Records implements ExpiryIndex.PositionStore {
    /// While a snapshot runs, modifying a key in place forces a 4 KiB copy-on-write. For a key and value up to this
    /// size, it is cheaper to move them to a new allocation.
    private static final int MAX_REALLOCATE_BYTES = 1024;

    private final Memory memory;
    private final ValueParts values;

    /// Large values of deleted keys that await lazy free.
    private final Deque<CollectionValue> pendingFree = new ArrayDeque<>();

    Records(ValueParts values) {
        this.memory = values.memory();
        this.values = values;
    }

    /// Returns the key's collection value. If a write reallocates it, the key's pointer to it is updated.
    CollectionValue collection(StoredKey key) {
        return collection(key, (encoding, root) -> updateRoot(key, encoding, root));
    }

    /// Returns the key's collection value.
    ///
    /// @param holder notified when the collection moves in memory or changes its encoding; it must then call
    ///     [#updateRoot]
    CollectionValue collection(StoredKey key, CollectionValue.Holder holder) {
        return CollectionValue.of(values, key.encoding(), key.root(), holder);
    }

    void updateRoot(StoredKey key, Encoding encoding, int root) {
        long at = key.valueAt();
        memory.willWrite(at, KeyRecord.ROOT_SIZE);
        memory.putInt(at, root);
        int flags = KeyRecord.flags(key.header()) | encoding.code();
        setHeader(key, KeyRecord.header(flags, key.accessClock(), key.length(), KeyRecord.ROOT_SIZE));
    }

    /// Allocates a record, whose key and value the caller fills in.
    ///
    /// @param valueLength the value's length in bytes; 8 for an integer
    /// @param capacity the value's capacity in bytes, at least its length
    /// @param expireAt the expiry time, or [StoredKey#NO_EXPIRY]
    int make(int clock, int keyLength, Encoding encoding, int valueLength, int capacity, long expireAt) {
        if (capacity <= KeyRecord.MAX_VALUE_BYTES) {
            return make(encoding.code(), clock, keyLength, valueLength, capacity, expireAt);
        }
        int value = memory.allocateString(capacity);
        try {
            return makeExternal(encoding, clock, keyLength, value, valueLength, expireAt);
        } catch (MemoryRefusedException refused) {
            memory.free(value);
            throw refused;
        }
    }

    /// Allocates a record for a value that is already in a separate allocation. The caller fills in the key.
    int makeExternal(Encoding encoding, int clock, int keyLength, int value, int valueLength, long expireAt) {
        int flags = encoding.code() | KeyRecord.IS_EXTERNAL;
        int record = make(flags, clock, keyLength, KeyRecord.EXTERNAL_SIZE, KeyRecord.EXTERNAL_SIZE, expireAt);
        long at = keyAt(record) + keyLength;
        memory.putInt(at, value);
        memory.putInt(at + Integer.BYTES, valueLength);
        return record;
    }

    private int make(int encodingAndApart, int clock, int keyLength, int valueLength, int capacity, long expireAt) {
        int flags = encodingAndApart
                | (expireAt == StoredKey.NO_EXPIRY ? 0 : KeyRecord.HAS_EXPIRY)
                | (KeyRecord.hasLongKey(keyLength) ? KeyRecord.HAS_LONG_KEY : 0);
        int record = memory.allocate((long) KeyRecord.keyOffset(flags) + keyLength + capacity);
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

    /// Allocates a new key entry with the same value as `old`. The caller must write the key name and free the old
    /// entry. It must not free the value, which the new entry now owns.
    int makeWithValueOf(StoredKey old, int keyLength, long expireAt) {
        if (old.isExternal()) {
            int value = memory.reference(old.valueAt());
            return makeExternal(old.encoding(), old.accessClock(), keyLength, value, old.valueLength(), expireAt);
        }
        int length = old.valueLength();
        int record = make(old.accessClock(), keyLength, old.encoding(), length, length, expireAt);
        memory.copy(old.valueAt(), keyAt(record) + keyLength, length);
        return record;
    }

    long keyAt(int record) {
        return KeyRecord.LAYOUT.keyAt(memory, memory.at(record));
    }

    /// The address of the value of a newly allocated record.
    long valueAt(int record) {
        long at = memory.at(record);
        long here = keyAt(record) + KeyRecord.LAYOUT.keyLength(memory, at);
        return (memory.getByte(at) & KeyRecord.IS_EXTERNAL) == 0 ? here : memory.at(memory.getInt(here));
    }

    /// Tries to reuse the key's current allocation for a new string value. The value must fit without wasting much
    /// space. On success, the caller writes the value.
    ///
    /// @return whether the allocation was reused
    boolean reuse(StoredKey key, int clock, Encoding encoding, int valueLength, long expireAt) {
        boolean hasExpiry = expireAt != StoredKey.NO_EXPIRY;
        if (key.isExternal()
                || key.isCollection()
                || hasExpiry != key.hasExpiry()
                || valueLength > KeyRecord.MAX_VALUE_BYTES) {
            return false;
        }
        long at = memory.at(key.record());
        long size = key.valueAt() - at + valueLength;
        long capacity = memory.sizeOf(key.record());
        if (size > capacity || size + Long.BYTES + size / 8 <= capacity || !memory.isFreeToWrite(at, size)) {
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

    /// Whether to move the key to new memory instead of modifying the given bytes in place. During a snapshot,
    /// moving a small key is cheaper than a copy-on-write.
    boolean shouldReallocate(StoredKey key, long at, long length) {
        return !memory.isFreeToWrite(at, length) && memory.sizeOf(key.record()) <= MAX_REALLOCATE_BYTES;
    }

    /// The capacity of the key's value, in bytes.
    long capacity(StoredKey key) {
        return key.isExternal()
                ? memory.sizeOf(memory.reference(key.valueAt()))
                : Math.min(
                        KeyRecord.MAX_VALUE_BYTES,
                        memory.at(key.record()) + memory.sizeOf(key.record()) - key.valueAt());
    }

    /// Updates the encoding and length after a value was modified in place.
    void edited(StoredKey key, Encoding encoding, int valueLength) {
        long at = memory.at(key.record());
        int flags = KeyRecord.flags(key.header()) | encoding.code();
        int lengthHere = key.isExternal() ? KeyRecord.EXTERNAL_SIZE : valueLength;
        setHeader(key, KeyRecord.header(flags, key.accessClock(), key.length(), lengthHere));
        if (key.isExternal()) {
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

    /// Overwrites the expiry time of a key that already has one.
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

    /// The record's position in the expiry index.
    @Override
    public int position(int record) {
        return memory.getInt(expiryAt(record) + Long.BYTES);
    }

    /// Stores the record's position in the expiry index.
    @Override
    public void position(int record, int position) {
        long at = expiryAt(record) + Long.BYTES;
        memory.willWrite(at, Integer.BYTES);
        memory.putInt(at, position);
    }

    /// The memory usage of a key and its value, in bytes.
    ///
    /// @param samples how many elements of a large value are sampled for the estimate
    long sizeOf(StoredKey key, int samples) {
        long apart = key.isExternal()
                ? memory.sizeOf(memory.reference(key.valueAt()))
                : key.isCollection() ? collection(key).bytes(samples) : 0;
        return memory.sizeOf(key.record()) + apart;
    }

    /// Frees a key's record and its value.
    void free(StoredKey key) {
        if (key.isExternal()) {
            memory.free(memory.reference(key.valueAt()));
        } else if (key.isCollection()) {
            free(CollectionValue.of(values, key.encoding(), key.root(), CollectionValue.Holder.DETACHED));
        }
        memory.free(key.record());
    }

    /// Frees a collection that no key uses. The first part is freed now, and any remainder lazily between commands.
    void free(CollectionValue value) {
        if (!value.freeIncrementally()) {
            pendingFree.add(value);
        }
    }

    /// Whether any large values await lazy free.
    boolean hasPendingLazyFree() {
        return !pendingFree.isEmpty();
    }

    /// The number of large values that await lazy free.
    int pendingFree() {
        return pendingFree.size();
    }

    /// Frees one slice of the first value in the lazy free queue.
    ///
    /// @return whether that value is now completely freed
    boolean lazyFreeStep() {
        CollectionValue next = pendingFree.peekFirst();
        boolean isFreed = next != null && next.freeIncrementally();
        if (isFreed) {
            pendingFree.removeFirst();
        }
        return isFreed;
    }
}
