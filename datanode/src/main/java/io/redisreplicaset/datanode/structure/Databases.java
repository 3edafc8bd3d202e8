package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.List;

/// The numbered databases that SELECT chooses from. Each has a [LinearHashTable] of keys and two [SamplingIndex]
/// indexes: keys with a TTL, and hashes with field TTLs.
///
/// The list of databases is stored off-heap like the data, so SWAPDB does not affect a running snapshot.
///
/// ```
///     root:  reference of the list
///     list:  int databases | for each: reference of the table, references of the two TTL indexes
/// ```
public final class Databases {
    private static final int LIST = Integer.BYTES;
    private static final int EXPIRING = Integer.BYTES;
    private static final int EXPIRING_HASHES = 2 * Integer.BYTES;
    private static final int ENTRY = 3 * Integer.BYTES;

    private final Memory memory;
    private final KeyHash hashing;
    private final KeyLayout layout;
    private final int reference;
    private final long list;
    private final Contents[] contents;

    /// Creates `count` empty databases. The server's current databases stay in use until `activate` is called.
    public Databases(Memory memory, KeyHash hashing, KeyLayout layout, int count) {
        this.memory = memory;
        this.hashing = hashing;
        this.layout = layout;
        this.contents = new Contents[count];
        this.reference = memory.allocate(LIST + (long) count * ENTRY);
        this.list = memory.at(reference);
        memory.putInt(list, count);
        for (int database = 0; database < count; database++) {
            begin(database);
        }
    }

    /// Makes these the server's current databases. Their reference is stored at a fixed off-heap address, where RDB
    /// snapshots look for it.
    public void activate() {
        memory.willWrite(Memory.ROOTS, Integer.BYTES);
        memory.putInt(Memory.ROOTS, reference);
    }

    private void begin(int database) {
        set(
                database,
                new Contents(
                        new LinearHashTable(memory, hashing, layout, LinearHashTable.create(memory)),
                        new SamplingIndex(memory, SamplingIndex.create(memory)),
                        new SamplingIndex(memory, SamplingIndex.create(memory))));
    }

    private void set(int database, Contents newContents) {
        contents[database] = newContents;
        long entry = entry(list, database);
        memory.willWrite(entry, ENTRY);
        memory.putInt(entry, newContents.table().root());
        memory.putInt(entry + EXPIRING, newContents.expiring().root());
        memory.putInt(entry + EXPIRING_HASHES, newContents.expiringHashes().root());
    }

    private static long entry(long list, int database) {
        return list + LIST + (long) database * ENTRY;
    }

    public int count() {
        return contents.length;
    }

    public LinearHashTable table(int database) {
        return contents[database].table();
    }

    public SamplingIndex expiring(int database) {
        return contents[database].expiring();
    }

    /// The index of keys that hold a hash with field TTLs.
    public SamplingIndex expiringHashes(int database) {
        return contents[database].expiringHashes();
    }

    /// Swaps two databases, for SWAPDB.
    public void swap(int one, int other) {
        Contents ofOne = contents[one];
        set(one, contents[other]);
        set(other, ofOne);
    }

    /// One database's keys and TTL indexes. FLUSHDB only detaches them, and the caller frees their memory later.
    public record Contents(LinearHashTable table, SamplingIndex expiring, SamplingIndex expiringHashes) {
        /// Frees the database's two TTL indexes. The keys that they point to are not freed.
        public void freeIndexes() {
            expiring.destroy();
            expiringHashes.destroy();
        }
    }

    /// Empties a database in constant time.
    ///
    /// @return the old contents, which the caller frees incrementally
    public Contents empty(int database) {
        Contents emptied = contents[database];
        begin(database);
        return emptied;
    }

    /// Discards these databases, which must not be the server's current ones. This object must not be used
    /// afterwards.
    ///
    /// @return their keys and TTL indexes, which the caller frees incrementally
    public List<Contents> discard() {
        memory.free(reference);
        return List.of(contents);
    }

    /// Returns the number of databases. `data` can be live memory or a snapshot.
    public static int count(DataReader data) {
        return data.getInt(data.at(data.getInt(Memory.ROOTS)));
    }

    /// Returns the number of keys with a TTL in a database. `data` can be live memory or a snapshot.
    public static int expiring(DataReader data, int database) {
        return indexSize(data, database, EXPIRING);
    }

    private static int indexSize(DataReader data, int database, int kind) {
        long entry = entry(data.at(data.getInt(Memory.ROOTS)), database);
        return SamplingIndex.size(data, data.getInt(entry + kind));
    }

    /// Iterates over all keys of a database, in live or snapshot data.
    public static TableIterator iterator(DataReader data, int database) {
        return new TableIterator(data, data.getInt(entry(data.at(data.getInt(Memory.ROOTS)), database)));
    }
}
