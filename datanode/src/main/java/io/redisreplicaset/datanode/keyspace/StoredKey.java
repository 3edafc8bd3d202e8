package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.slots.HashSlot;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.ListNodeIterator;
import io.redisreplicaset.datanode.value.StoredBytes;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.extended.CommandSource;
import io.redisreplicaset.datanode.value.extended.FieldSource;

/// A view of a key, its TTL and its value in off-heap memory, either live or in a snapshot.
///
/// Instances are reused: one from [Database] is valid until the command ends or the key is removed, one from
/// [DatabaseReader] until the next key is read.
public final class StoredKey {
    /// The expiry time of a key without a TTL.
    public static final long NO_EXPIRY = -1;

    /// Passed as the expiry time to keep the key's current TTL.
    public static final long SAME_EXPIRY = -2;

    /// [#hashSlot] allocates nothing for keys up to this length.
    private static final int NAME_BUFFER_BYTES = 256;

    private static final ThreadLocal<byte[]> NAME_BUFFER = ThreadLocal.withInitial(() -> new byte[NAME_BUFFER_BYTES]);

    private final DataReader data;
    private final StoredString string = new StoredString(this);
    private int record;
    private int hash;
    private boolean isHashed;
    private long at;
    private long header;

    StoredKey(DataReader data) {
        this.data = data;
    }

    /// Reuses this object for a different key, which is stored at `newRecord`.
    StoredKey of(int newRecord) {
        isHashed = false;
        return at(newRecord);
    }

    /// Reuses this object for a different key, which is stored at `newRecord`. Passing the key's hash code avoids
    /// computing it again.
    StoredKey of(int newRecord, int keyHash) {
        hash = keyHash;
        isHashed = true;
        return at(newRecord);
    }

    /// Refreshes this object after its key has moved in memory or the key's header has changed.
    StoredKey at(int newRecord) {
        record = newRecord;
        at = data.at(newRecord);
        header = data.getLong(at);
        return this;
    }

    DataReader data() {
        return data;
    }

    /// The reference to the key's record, valid until the key is next modified.
    public int record() {
        return record;
    }

    /// The address of the key name.
    long at() {
        return at + KeyRecord.keyOffset(header);
    }

    long header() {
        return header;
    }

    int hash(KeyHash hashing) {
        if (!isHashed) {
            hash = hashing.hash(data, at(), length());
            isHashed = true;
        }
        return hash;
    }

    // --- the key ---

    public int length() {
        return KeyRecord.keyLength(data, at, header);
    }

    /// A copy of the key.
    public byte[] bytes() {
        byte[] bytes = new byte[length()];
        copyOut(bytes, 0);
        return bytes;
    }

    /// Copies the key, all [#length] bytes of it.
    public void copyOut(byte[] to, int offset) {
        data.copyOut(at(), to, offset, length());
    }

    /// Computes the key's Redis Cluster hash slot.
    public int hashSlot() {
        int length = length();
        byte[] name = length <= NAME_BUFFER_BYTES ? NAME_BUFFER.get() : new byte[length];
        copyOut(name, 0);
        return HashSlot.of(name, 0, length);
    }

    // --- TTL ---

    public boolean hasExpiry() {
        return (header & KeyRecord.HAS_EXPIRY) != 0;
    }

    /// The expiry time in Unix milliseconds, or [#NO_EXPIRY].
    public long expireAtMillis() {
        return hasExpiry() ? data.getLong(at + KeyRecord.expiryOffset(header)) : NO_EXPIRY;
    }

    public boolean isExpired(long nowMillis) {
        return hasExpiry() && nowMillis > expireAtMillis();
    }

    /// Whether this node must expire the key itself: a client wrote it on a writable replica, so no master will send a
    /// DEL. Stays set while the key or one of its fields has a TTL.
    public boolean expiresLocally() {
        return (header & KeyRecord.EXPIRES_LOCALLY) != 0;
    }

    boolean hasAnyTtl() {
        return hasExpiry() || hasFieldTtls();
    }

    /// The key's 24-bit LRU/LFU field.
    public int accessClock() {
        return KeyRecord.clock(header);
    }

    // --- value ---

    public Encoding encoding() {
        return Encoding.of((int) header & KeyRecord.ENCODING);
    }

    /// The name that TYPE returns.
    public String typeName() {
        return isExtended() ? extendedType().name() : encoding().type();
    }

    /// The value as a string.
    public StoredString string() {
        return switch (encoding()) {
            case INT, EMBSTR, RAW -> string;
            default -> throw new IllegalStateException("a " + typeName() + " is not a string");
        };
    }

    /// Whether the value is a collection, that is, any type but string.
    public boolean isCollection() {
        return !encoding().isString();
    }

    /// Whether the value is a hash with field TTLs.
    public boolean hasFieldTtls() {
        return encoding().hasFieldTtls();
    }

    /// The earliest expiry time of the hash's fields, in Unix milliseconds.
    public long firstFieldExpiry() {
        return HashValue.earliestExpiry(data, encoding(), root());
    }

    /// The off-heap pointer to the key's collection value, such as a hash or a list.
    int root() {
        return data.getInt(valueAt());
    }

    /// Returns an iterator over the collection's elements.
    public ElementIterator elements() {
        return ElementIterator.of(data, encoding(), root());
    }

    /// The listpacks of a key that holds a large list.
    public Iterable<StoredBytes> listNodes() {
        return () -> new ListNodeIterator(data, root());
    }

    /// The value of a key that holds a stream.
    public StreamReader stream() {
        return new StreamReader(data, root());
    }

    /// Whether the value is of an [ExtendedType], such as JSON.
    public boolean isExtended() {
        return (header & KeyRecord.ENCODING) == Encoding.EXTENDED.code();
    }

    /// The type of a key that [is extended][#isExtended].
    public ExtendedType extendedType() {
        return ExtendedTypes.ofValue(data, root());
    }

    /// The RDB fields of a key that [is extended][#isExtended].
    public FieldSource extendedFields() {
        return extendedType().fields(data, root());
    }

    /// The commands that rebuild a key that [is extended][#isExtended], without its TTL.
    public CommandSource extendedCommands() {
        return extendedType().commands(data, root(), bytes());
    }

    long valueAt() {
        long here = at() + length();
        return isExternal() ? data.at(data.getInt(here)) : here;
    }

    int valueLength() {
        return isExternal() ? data.getInt(at() + length() + Integer.BYTES) : KeyRecord.valueLength(header);
    }

    boolean isExternal() {
        return (header & KeyRecord.IS_EXTERNAL) != 0;
    }
}
