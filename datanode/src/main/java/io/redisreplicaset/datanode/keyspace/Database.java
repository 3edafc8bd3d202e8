package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.structure.Databases;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.LinearHashTable;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.Encoding;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The keys of one numbered database. It knows nothing of roles or propagation: the caller decides whether an expired
/// key is visible and when to delete it.
///
/// A returned [StoredKey] is valid until the current command ends ([Keyspace#endCommand]).
public final class Database {
    /// Buckets added per call of [#reserve] or removed per call of [#trim]: roughly ten microseconds of work.
    private static final int BUCKETS_PER_SLICE = 256;

    private final int index;
    private final Memory memory;
    private final KeyHash hashing;
    private final KeyHashCache hashCache;
    private final Records records;
    private final KeyViews views;
    private final AccessClock access;
    private final Strings strings;
    private final StoredKey scratchView;
    private final ExpiryIndex expiring;
    private final ExpiryIndex expiringHashes;
    private final TypeCounts typeCounts;
    private LinearHashTable table;
    private SlotCounts slotCounts;
    private int locallyExpiring;
    private boolean hasRemovedKeys;

    Database(int index, KeyspaceParts parts, Databases databases, TypeCounts typeCounts) {
        this.index = index;
        this.typeCounts = typeCounts;
        this.memory = parts.memory();
        this.hashing = parts.hashing();
        this.hashCache = parts.hashCache();
        this.records = parts.records();
        this.views = parts.views();
        this.access = parts.access();
        this.strings = new Strings(this, memory, records);
        this.scratchView = new StoredKey(memory);
        this.slotCounts = new SlotCounts(parts.slotFilter());
        this.table = databases.table(index);
        this.expiring = new ExpiryIndex(views, records, databases.expiring(index));
        this.expiringHashes = new ExpiryIndex(views, parts.hashPositions(), databases.expiringHashes(index));
    }

    /// Rebinds this database to its new contents after a flush, swap or load.
    ///
    /// @param locallyExpiring how many of the new keys a writable replica must expire itself
    void refresh(Databases databases, int locallyExpiring, SlotCounts slotCounts) {
        this.slotCounts = slotCounts;
        this.locallyExpiring = locallyExpiring;
        hasRemovedKeys = false;
        table = databases.table(index);
        expiring.refresh(databases.expiring(index));
        expiringHashes.refresh(databases.expiringHashes(index));
    }

    public int index() {
        return index;
    }

    public long size() {
        return table.size();
    }

    /// The number of keys that are not [hidden][SlotFilter].
    public long visibleSize() {
        return size() - slotCounts.hiddenKeys();
    }

    /// The number of keys in a hash slot, hidden or not; 0 outside cluster mode.
    public int keysInSlot(int hashSlot) {
        return slotCounts.keysIn(hashSlot);
    }

    /// Like [#keysInSlot], for several slots.
    public long keysIn(SlotSet slots) {
        return slotCounts.keysIn(slots);
    }

    public boolean isHidden(StoredKey key) {
        return slotCounts.isHidden(key);
    }

    /// Whether expiry and eviction must skip the key: see [SlotFilter].
    public boolean isPinned(StoredKey key) {
        return slotCounts.isPinned(key);
    }

    SlotCounts slotCounts() {
        return slotCounts;
    }

    /// The number of keys that the hash table holds without growing.
    public long capacity() {
        return table.capacity();
    }

    /// Whether the database has held a key since the last flush, swap or load.
    public boolean isUsed() {
        return size() > 0 || hasRemovedKeys;
    }

    /// The number of keys with a TTL.
    public int expiringSize() {
        return expiring.size();
    }

    /// The number of keys that this writable replica must expire itself, because its own clients wrote them
    /// ([StoredKey#expiresLocally]).
    public int locallyExpiringSize() {
        return locallyExpiring;
    }

    public ExpiryIndex expiring() {
        return expiring;
    }

    /// Reserves expiry index slots for a command that sets several TTLs. [Keyspace#prepare] covers one per command.
    public void reserveExpiries(int keys) {
        expiring.reserve(keys + WriteReservation.MAX_COMMANDS);
    }

    /// The index of hashes that have field TTLs.
    public ExpiryIndex expiringHashes() {
        return expiringHashes;
    }

    /// The approximate memory overhead of the hash table, excluding the key records.
    public long tableBytes() {
        return size() * LinearHashTable.BYTES_PER_RECORD;
    }

    /// The approximate memory used for TTLs and the expiry index.
    public long expiryBytes() {
        return (long) expiringSize() * (KeyRecord.EXPIRY_SIZE + Integer.BYTES);
    }

    /// The write operations for string values.
    public Strings strings() {
        return strings;
    }

    // --- finding keys ---

    /// Looks up a key, even if it has expired; null if it does not exist.
    public @Nullable StoredKey find(byte[] key, int offset, int length) {
        int hash = hashCache.hash(key, offset, length);
        long slot = table.find(hash, key, offset, length);
        return slot == 0 ? null : views.next().of(table.record(slot), hash);
    }

    public @Nullable StoredKey find(byte[] key) {
        return find(key, 0, key.length);
    }

    KeyHandle mark(StoredKey key) {
        return KeyHandle.of(index, key, hashing);
    }

    @Nullable
    StoredKey find(KeyHandle mark) {
        StoredKey view = views.next();
        return mark.isIn(table, view, hashing) ? view : null;
    }

    int hash(byte[] key, int offset, int length) {
        return hashing.hash(key, offset, length);
    }

    KeyHashCache hashCache() {
        return hashCache;
    }

    /// Prefetches keys into the CPU cache.
    ///
    /// @param hashes the [#hash] of each key
    /// @param found receives each key's candidate record, or 0
    void prefetch(int[] hashes, int count, int[] found) {
        Arrays.fill(found, 0, count, table.root());
        LinearHashTable.prefetch(memory, found, hashes, count);
    }

    /// Updates the key's LRU/LFU field for an access.
    public void touch(StoredKey key) {
        // Skip during a snapshot, where the update would trigger copy-on-write. Redis does so too while it has a child.
        if (!memory.hasSnapshot()) {
            records.accessClock(key, access.used(key.accessClock()));
        }
    }

    /// Restores a key's LRU or LFU data, as from an RDB. The eviction policy decides which of the two is used.
    ///
    /// @param idleSeconds time since the last access; negative if unknown
    /// @param frequency the LFU counter, up to 255; negative if unknown
    public void restoreAccessStats(StoredKey key, long idleSeconds, int frequency) {
        if (access.isLfu() && frequency >= 0) {
            records.accessClock(key, access.ofFrequency(frequency));
        } else if (!access.isLfu() && idleSeconds >= 0) {
            records.accessClock(key, access.ofIdle(idleSeconds));
        }
    }

    /// One step of SCAN: see [LinearHashTable#scan].
    ///
    /// @param visitor receives one reused object for all keys, and must not modify the database
    public long scan(long cursor, Consumer<StoredKey> visitor) {
        return table.scan(cursor, record -> visitor.accept(scratchView.of(record)));
    }

    long scanRecords(long cursor, IntConsumer visitor) {
        return table.scan(cursor, visitor);
    }

    /// A uniformly random key; null if the database is empty.
    public @Nullable StoredKey random(RandomGenerator random) {
        int record = table.random(random);
        return record == 0 ? null : views.next().of(record);
    }

    /// A random key for eviction: see [LinearHashTable#sample].
    @Nullable
    StoredKey sample(RandomGenerator random) {
        int record = table.sample(random);
        return record == 0 ? null : views.next().of(record);
    }

    // --- changing keys ---

    /// Returns a batch inserter for string keys.
    public StringBatchInserter newStrings() {
        return new StringBatchInserter(this, memory, records, access);
    }

    /// Does one step of presizing the hash table for the given number of keys.
    ///
    /// @return whether presizing is complete or cannot continue
    public boolean reserve(long keys) {
        return table.reserve(keys, BUCKETS_PER_SLICE);
    }

    /// Does one step of shrinking a hash table that was presized too large.
    ///
    /// @return whether there was anything to shrink
    public boolean trim() {
        return table.trim(BUCKETS_PER_SLICE);
    }

    /// Sets a key to an uninitialised value of `valueLength` bytes, which the caller must fill at once. Frees the old
    /// value.
    ///
    /// @param expireAt the expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY]
    StoredKey put(byte[] key, int offset, int length, Encoding encoding, int valueLength, long expireAt) {
        int hash = hashCache.hash(key, offset, length);
        long slot = table.find(hash, key, offset, length);
        if (slot == 0) {
            long end = expireAt == StoredKey.SAME_EXPIRY ? StoredKey.NO_EXPIRY : expireAt;
            int record = records.make(access.ofNewKey(), length, encoding, valueLength, valueLength, end);
            memory.copyIn(key, offset, records.keyAt(record), length);
            return add(views.next().of(record, hash));
        }
        StoredKey stored = views.next().of(table.record(slot), hash);
        long end = expireAt == StoredKey.SAME_EXPIRY ? stored.expireAtMillis() : expireAt;
        int clock = access.isLfu() ? stored.accessClock() : access.ofNewKey();
        if (!records.reuse(stored, clock, encoding, valueLength, end)) {
            int record = records.make(clock, length, encoding, valueLength, valueLength, end);
            memory.copyIn(key, offset, records.keyAt(record), length);
            replace(stored, slot, record, true);
        }
        return stored;
    }

    /// Returns the key's collection, for modifying in place. The caller must remove the key if it becomes empty.
    public CollectionValue collection(StoredKey key) {
        return records.collection(key, (encoding, root) -> updateRoot(key, encoding, root));
    }

    /// Updates a key after its collection changed encoding or moved in memory; `root` is the new address. Also adds
    /// the key to, or removes it from, the index of hashes with field TTLs.
    private void updateRoot(StoredKey key, Encoding encoding, int root) {
        boolean hadFieldTimes = key.hasFieldTtls();
        if (hadFieldTimes && !encoding.hasFieldTtls()) {
            expiringHashes.remove(expiringHashes.positionOf(key.record()));
        }
        records.updateRoot(key, encoding, root);
        if (!hadFieldTimes) {
            indexHash(key);
        } else if (key.expiresLocally() && !key.hasAnyTtl()) {
            records.expireLocally(key, false);
            locallyExpiring--;
        }
    }

    private void indexHash(StoredKey key) {
        if (key.hasFieldTtls()) {
            expiringHashes.add(key.record());
        }
    }

    /// Frees a collection that belongs to no key; lazily if it is large.
    public void freeValue(CollectionValue value) {
        records.free(value);
    }

    /// Sets a key to a collection that belongs to no key yet. Frees the old value.
    ///
    /// @param expireAt the expiry time, [StoredKey#NO_EXPIRY] or [StoredKey#SAME_EXPIRY]
    public StoredKey put(byte[] key, int offset, int length, CollectionValue value, long expireAt) {
        StoredKey stored = put(key, offset, length, value.encoding(), KeyRecord.ROOT_SIZE, expireAt);
        memory.putInt(stored.valueAt(), value.root());
        typeCounts.count(index, stored, 1);
        indexHash(stored);
        return stored;
    }

    /// Sets a key to a string that is already in a separate allocation. Frees the old value.
    StoredKey putExternal(byte[] key, int offset, int length, int value, int valueLength, long expireAt) {
        int hash = hashCache.hash(key, offset, length);
        long slot = table.find(hash, key, offset, length);
        StoredKey stored = slot == 0 ? null : views.next().of(table.record(slot), hash);
        long keptEnd = stored == null ? StoredKey.NO_EXPIRY : stored.expireAtMillis();
        long end = expireAt == StoredKey.SAME_EXPIRY ? keptEnd : expireAt;
        int clock = stored != null && access.isLfu() ? stored.accessClock() : access.ofNewKey();
        int record = records.makeExternal(Encoding.RAW, clock, length, value, valueLength, end);
        memory.copyIn(key, offset, records.keyAt(record), length);
        if (stored == null) {
            return add(views.next().of(record, hash));
        }
        replace(stored, slot, record, true);
        return stored;
    }

    /// Inserts a prepared key record into the hash table. Frees the key's old value.
    ///
    /// @return whether the key already existed
    boolean insert(int record, int hash, byte[] key, int offset, int length) {
        long slot = table.find(hash, key, offset, length);
        if (slot == 0) {
            add(scratchView.of(record, hash));
        } else {
            replace(scratchView.of(table.record(slot), hash), slot, record, true);
        }
        return slot != 0;
    }

    private StoredKey add(StoredKey key) {
        if (key.hasExpiry()) {
            expiring.add(key.record());
        }
        locallyExpiring += key.expiresLocally() ? 1 : 0;
        table.add(key.hash(hashing), key.record());
        slotCounts.count(key, 1);
        return key;
    }

    /// Replaces a key's record and frees the old one.
    void replace(StoredKey key, int record, boolean freesValue) {
        replace(key, table.slotOf(key.hash(hashing), key.record()), record, freesValue);
    }

    private void replace(StoredKey key, long slot, int record, boolean freesValue) {
        table.replace(slot, record);
        boolean hadExpiry = key.hasExpiry();
        boolean expiredLocally = key.expiresLocally();
        int expirySlot = hadExpiry ? expiring.positionOf(key.record()) : 0;
        if (key.hasFieldTtls()) {
            int hashSlot = expiringHashes.positionOf(key.record());
            if (freesValue) {
                expiringHashes.remove(hashSlot);
            } else {
                expiringHashes.replace(hashSlot, record);
            }
        }
        if (freesValue) {
            typeCounts.count(index, key, -1);
            records.free(key);
        } else {
            memory.free(key.record());
        }
        key.at(record);
        if (hadExpiry && key.hasExpiry()) {
            expiring.replace(expirySlot, record);
            records.position(record, expirySlot);
        } else if (hadExpiry) {
            expiring.remove(expirySlot);
        } else if (key.hasExpiry()) {
            expiring.add(record);
        }
        if (expiredLocally) {
            locallyExpiring--;
            expireLocally(key);
        }
    }

    public void remove(StoredKey key) {
        typeCounts.count(index, key, -1);
        unlink(key);
        records.free(key);
    }

    /// Unlinks a key from the hash table and expiry indexes. The caller then owns its record.
    private void unlink(StoredKey key) {
        int hash = key.hash(hashing);
        table.remove(hash, table.slotOf(hash, key.record()));
        hasRemovedKeys = true;
        slotCounts.count(key, -1);
        if (key.hasExpiry()) {
            expiring.remove(expiring.positionOf(key.record()));
        }
        locallyExpiring -= key.expiresLocally() ? 1 : 0;
        if (key.hasFieldTtls()) {
            expiringHashes.remove(expiringHashes.positionOf(key.record()));
        }
    }

    /// Sets when a key expires, as Unix time in milliseconds.
    public void expireAt(StoredKey key, long unixMillis) {
        long end = Math.max(0, unixMillis); // negative values have special meanings; 0 is in the past too
        if (key.hasExpiry() && !records.shouldReallocate(key, records.expiryAt(key.record()), Long.BYTES)) {
            records.expireAt(key, end);
        } else {
            remake(key, end);
        }
    }

    /// Marks a key that this writable replica must expire itself ([StoredKey#expiresLocally]). Does nothing if
    /// neither the key nor any of its fields has a TTL.
    public void expireLocally(StoredKey key) {
        if (key.hasAnyTtl() && !key.expiresLocally()) {
            records.expireLocally(key, true);
            locallyExpiring++;
        }
    }

    /// Removes a key's TTL.
    ///
    /// @return whether it had one
    public boolean persist(StoredKey key) {
        if (!key.hasExpiry()) {
            return false;
        }
        remake(key, StoredKey.NO_EXPIRY);
        return true;
    }

    private void remake(StoredKey key, long expireAt) {
        int length = key.length();
        int record = records.makeWithValueOf(key, length, expireAt);
        memory.copy(key.at(), records.keyAt(record), length);
        replace(key, record, false);
    }

    /// Renames a key. The new name must not exist.
    ///
    /// @return the renamed key
    public StoredKey rename(StoredKey key, byte[] name) {
        int record = records.makeWithValueOf(key, name.length, key.expireAtMillis());
        memory.copyIn(name, 0, records.keyAt(record), name.length);
        boolean expiredLocally = key.expiresLocally();
        unlink(key);
        memory.free(key.record());
        StoredKey renamed = add(views.next().of(record));
        indexHash(renamed);
        if (expiredLocally) {
            expireLocally(renamed);
        }
        return renamed;
    }

    /// Moves a key to another database, in which it must not exist yet.
    public void move(StoredKey key, Database target) {
        typeCounts.count(index, key, -1);
        typeCounts.count(target.index, key, 1);
        unlink(key);
        target.indexHash(target.add(key));
    }

    /// Copies a value and its TTL to another key, overwriting any existing value.
    public StoredKey copy(StoredKey source, Database target, byte[] name) {
        if (source.isCollection()) {
            return target.put(name, 0, name.length, collection(source).copy(), source.expireAtMillis());
        }
        int length = source.valueLength();
        StoredKey copy = target.put(name, 0, name.length, source.encoding(), length, source.expireAtMillis());
        memory.copy(source.valueAt(), copy.valueAt(), length);
        return copy;
    }

    /// The memory usage of a key in bytes, including its share of the hash table.
    ///
    /// @param samples how many elements of a large value are sampled for the estimate
    public long memoryOf(StoredKey key, int samples) {
        return records.sizeOf(key, samples) + LinearHashTable.BYTES_PER_RECORD;
    }
}
