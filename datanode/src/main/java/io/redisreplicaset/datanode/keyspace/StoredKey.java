package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.ElementWalk;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.StreamReader;

/// A key with all that belongs to it, where it lies in memory: as it is, or as it was when a snapshot began.
///
/// It is a light view that is used again: what [Database] returns is good until the command ends or the key is
/// removed, what [DatabaseReader] returns until the next key.
public final class StoredKey {
    /// In the place of an expiry time.
    public static final long NO_EXPIRY = -1;

    /// In the place of a new expiry time: the key keeps the one that it has.
    public static final long SAME_EXPIRY = -2;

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

    /// Goes to the record of another key.
    StoredKey of(int itsRecord) {
        isHashed = false;
        return at(itsRecord);
    }

    /// Goes to the record of another key, whose hash is known.
    StoredKey of(int itsRecord, int itsHash) {
        hash = itsHash;
        isHashed = true;
        return at(itsRecord);
    }

    /// Goes to another record of the same key, or looks anew at one that was changed.
    StoredKey at(int itsRecord) {
        record = itsRecord;
        at = data.at(itsRecord);
        header = data.getLong(at);
        return this;
    }

    DataReader data() {
        return data;
    }

    /// The reference of its record: it names the key until its next change.
    public int record() {
        return record;
    }

    /// Where the key's bytes stand.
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

    // --- its time ---

    public boolean hasExpiry() {
        return (header & KeyRecord.HAS_EXPIRY) != 0;
    }

    /// Unix time in milliseconds at which the key is gone, or [#NO_EXPIRY].
    public long expireAtMillis() {
        return hasExpiry() ? data.getLong(at + KeyRecord.expiryOffset(header)) : NO_EXPIRY;
    }

    /// Whether the key's time is over.
    public boolean isExpired(long nowMillis) {
        return hasExpiry() && nowMillis > expireAtMillis();
    }

    /// Whether a client of a writable replica has written the key, so that no master will delete it when its time is
    /// over. That holds for as long as the key or a field of it has an expiry time.
    public boolean expiresLocally() {
        return (header & KeyRecord.EXPIRES_LOCALLY) != 0;
    }

    boolean hasTimes() {
        return hasExpiry() || hasFieldTimes();
    }

    /// What the eviction policy in force has noted about the key's use: 24 bits.
    public int accessClock() {
        return KeyRecord.clock(header);
    }

    // --- its value ---

    public Encoding encoding() {
        return Encoding.of((int) header & KeyRecord.ENCODING);
    }

    /// The value as a string.
    public StoredString string() {
        return switch (encoding()) {
            case INT, EMBSTR, RAW -> string;
            default -> throw new IllegalStateException("a " + encoding().type() + " is no string");
        };
    }

    /// Whether the value has many elements: all but a string.
    public boolean isCompound() {
        return !encoding().isString();
    }

    /// Whether the value is a hash of which some fields expire.
    public boolean hasFieldTimes() {
        return encoding().hasFieldTimes();
    }

    /// When the first of them expires, as Unix time in milliseconds.
    public long firstFieldTime() {
        return HashValue.firstTime(data, encoding(), root());
    }

    /// Where a value of many elements begins.
    int root() {
        return data.getInt(valueAt());
    }

    /// The elements of a value that has many.
    public ElementWalk elements() {
        return ElementWalk.of(data, encoding(), root());
    }

    /// The value of a key that holds a stream.
    public StreamReader stream() {
        return new StreamReader(data, root());
    }

    long valueAt() {
        long here = at() + length();
        return isApart() ? data.at(data.getInt(here)) : here;
    }

    int valueLength() {
        return isApart() ? data.getInt(at() + length() + Integer.BYTES) : KeyRecord.valueLength(header);
    }

    boolean isApart() {
        return (header & KeyRecord.IS_APART) != 0;
    }
}
