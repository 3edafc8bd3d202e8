package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.structure.Databases;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.value.EncodingLimits;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// All databases of a data node. Main thread only.
public final class Keyspace {
    /// Buckets processed per step of lazy free or defragmentation: roughly ten microseconds of work.
    private static final int BUCKETS_PER_SLICE = 32;

    private final KeyspaceParts parts;
    private final LazyFreeQueue lazyFree;
    private final ActiveDefrag compaction;
    private final List<Database> databases;
    private final TypeCounts typeCounts;
    private Databases contents;

    /// @param count how many databases, at least 1
    public Keyspace(Memory memory, KeyHash hashing, RandomGenerator random, int count) {
        ValueParts values = new ValueParts(memory, hashing, new EncodingLimits());
        Records records = new Records(values);
        this(
                new KeyspaceParts(
                        memory,
                        hashing,
                        new KeyHashCache(hashing),
                        values,
                        records,
                        new KeyViews(memory),
                        new AccessClock(random),
                        new ExpiringHashPositions(memory),
                        new WriteReservation(memory),
                        new SlotFilter()),
                new LazyFreeQueue(memory, records),
                count);
        contents.activate();
        endCommand();
    }

    private Keyspace(KeyspaceParts parts, LazyFreeQueue lazyFree, int count) {
        this.parts = parts;
        this.lazyFree = lazyFree;
        this.compaction = new ActiveDefrag(parts.values(), parts.records());
        this.contents = new Databases(parts.memory(), parts.hashing(), KeyRecord.LAYOUT, count);
        this.typeCounts = new TypeCounts(count);
        this.databases = IntStream.range(0, count)
                .mapToObj(index -> new Database(index, parts, contents, typeCounts))
                .toList();
    }

    /// The off-heap memory that holds the data, for snapshots and memory accounting.
    public Memory memory() {
        return parts.memory();
    }

    /// See [KeyHash#fingerprint].
    public int hashFingerprint() {
        return parts.hashing().fingerprint();
    }

    public KeyHashCache hashCache() {
        return parts.hashCache();
    }

    /// Returns what is needed to build a value before it is stored under a key: the allocator, the hash function and
    /// the encoding limits.
    public ValueParts values() {
        return parts.values();
    }

    /// The LRU/LFU clock.
    public AccessClock access() {
        return parts.access();
    }

    public int databaseCount() {
        return databases.size();
    }

    public Database database(int index) {
        return databases.get(index);
    }

    public List<Database> databases() {
        return databases;
    }

    /// The number of keys in all databases.
    public long size() {
        long total = 0;
        for (Database database : databases) {
            total += database.size();
        }
        return total;
    }

    /// The number of keys in these hash slots, in all databases and hidden or not.
    public long keysIn(SlotSet slots) {
        return databases.stream().mapToLong(database -> database.keysIn(slots)).sum();
    }

    public SlotFilter slotFilter() {
        return parts.slotFilter();
    }

    /// Sets the [SlotFilter]. The first call starts counting keys per slot, so it must precede the first key.
    public void filterSlots(SlotSet hidden, SlotSet held) {
        parts.slotFilter().update(hidden, held);
        databases.forEach(database -> database.slotCounts().recountHidden());
    }

    /// A counter for detecting new hashes with field TTLs. It grows whenever a hash gets its first field TTL.
    public long fieldTtlVersion() {
        return parts.hashPositions().count();
    }

    /// Whether any hash has field TTLs.
    public boolean hasFieldTtls() {
        for (int i = 0; i < databases.size() && fieldTtlVersion() > 0; i++) {
            if (databases.get(i).expiringHashes().size() > 0) {
                return true;
            }
        }
        return false;
    }

    /// Whether any key, hidden or not, is of this type.
    public boolean holds(ExtendedType type) {
        return typeCounts.keys(type) > 0;
    }

    /// A counter that grows whenever a value of this type is stored. It reveals keys that are already gone again.
    public long additionsOf(ExtendedType type) {
        return typeCounts.additions(type);
    }

    /// Ends a command. Its `StoredKey` views become invalid, because the next command reuses them.
    public void endCommand() {
        parts.views().endCommand();
        parts.memory().endCommand();
    }

    /// Reserves memory for `bytes` of keys and values before a command changes anything. Returns false if that fails.
    ///
    /// @param allocations the number of keys and values
    public boolean prepare(long bytes, int allocations) {
        while (!parts.memory().affords(bytes)) {
            if (!hasPendingLazyFree()) {
                return false;
            }
            // Memory is short, so free deleted values now. Normally lazy free would not run until the current script or
            // transaction has ended.
            lazyFree.free(BUCKETS_PER_SLICE);
        }
        return parts.reservation().prepare(bytes, allocations, databases);
    }

    /// Removes all keys of a database at once; their memory is freed lazily.
    ///
    /// @return the number of keys removed
    public long clear(Database database) {
        long removed = database.size();
        if (removed > 0) {
            lazyFree.add(contents.empty(database.index()));
        }
        typeCounts.clear(database.index());
        database.refresh(contents, 0, new SlotCounts(parts.slotFilter()));
        return removed;
    }

    /// Removes all keys of all databases.
    ///
    /// @return how many there were
    public long clear() {
        long removed = 0;
        for (Database database : databases) {
            removed += clear(database);
        }
        return removed;
    }

    /// Swaps the contents of two databases.
    public void swap(int first, int second) {
        if (first != second) {
            contents.swap(first, second);
            typeCounts.swap(first, second);
            int ofFirst = databases.get(first).locallyExpiringSize();
            SlotCounts countsOfFirst = databases.get(first).slotCounts();
            Database other = databases.get(second);
            databases.get(first).refresh(contents, other.locallyExpiringSize(), other.slotCounts());
            other.refresh(contents, ofFirst, countsOfFirst);
        }
    }

    /// Call this after inserting keys without [#prepare], as an RDB load does. Those keys may have used up the
    /// memory reserved for writes, so the next write reserves it again.
    public void wasFilled() {
        parts.reservation().invalidate();
    }

    /// Creates an empty temporary keyspace to load data into. It shares this keyspace's allocator. Afterwards, make
    /// it live with [#adopt] or drop it with [#discard].
    public Keyspace blank() {
        return new Keyspace(parts, lazyFree, databases.size());
    }

    /// Replaces all data with that of `loaded`, a temporary keyspace created by [#blank]. The old data is freed
    /// lazily. `loaded` must not be used afterwards.
    public void adopt(Keyspace loaded) {
        loaded.contents.activate();
        lazyFree.addAll(contents.discard());
        contents = loaded.contents;
        typeCounts.adopt(loaded.typeCounts);
        wasFilled();
        for (Database database : databases) {
            database.refresh(contents, 0, loaded.database(database.index()).slotCounts());
            database.slotCounts().recountHidden(); // the hidden slots may have changed during the load
        }
    }

    /// Drops this temporary keyspace, which [#blank] created, and frees its data lazily. It must not be used
    /// afterwards.
    public void discard() {
        lazyFree.addAll(contents.discard());
    }

    /// Returns a reader over the live keys.
    public KeyspaceReader reader() {
        return new KeyspaceReader(parts.memory());
    }

    /// Whether lazy free has pending work.
    public boolean hasPendingLazyFree() {
        return !lazyFree.isEmpty();
    }

    /// The number of deleted keys and large values that await lazy free.
    public long objectsToFree() {
        return lazyFree.objects();
    }

    /// The number of objects freed lazily since [#resetObjectsFreed].
    public long objectsFreed() {
        return lazyFree.freed();
    }

    public void resetObjectsFreed() {
        lazyFree.resetFreed();
    }

    /// Does one step of lazy free.
    public void lazyFreeStep() {
        lazyFree.free(BUCKETS_PER_SLICE);
        endCommand();
    }

    /// Runs lazy free until at most `bytes` are in use, and returns whether that succeeded. A load calls this before it
    /// fails for lack of memory, because background lazy free may not have had time to run.
    public boolean freeDownTo(long bytes) {
        while (memory().usedBytes() > bytes && hasPendingLazyFree() && !memory().hasSnapshot()) {
            lazyFreeStep();
        }
        return memory().usedBytes() <= bytes;
    }

    /// Does one step of lazy free in the middle of a command. Unlike [#lazyFreeStep], it leaves the command's
    /// `StoredKey` objects valid.
    public void lazyFreeStepDuringCommand() {
        lazyFree.free(BUCKETS_PER_SLICE);
    }

    /// Allocates an off-heap buffer that belongs to no key yet: see [Memory#allocateDetached].
    public SharedBytes allocateDetached(int length) {
        parts.reservation().invalidate();
        return parts.memory().allocateDetached(length);
    }

    /// Starts active defragmentation, unless a snapshot is running or no memory is sparsely used.
    public void beginCompaction(boolean isThorough) {
        compaction.endIfInterrupted();
        if (!compaction.isRunning()) {
            compaction.begin(isThorough);
        }
    }

    public boolean isCompacting() {
        return compaction.isRunning();
    }

    /// The number of defragmentation passes so far, including the running one and those with nothing to move.
    public long compactionsBegun() {
        return compaction.passesBegun();
    }

    /// Does one step of active defragmentation.
    public void compact() {
        compaction.step(contents, BUCKETS_PER_SLICE);
        endCommand();
    }
}
