package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;

/// An off-heap hash table that grows and shrinks by one bucket at a time (linear hashing). It needs no second table for
/// rehashing: an insertion or removal splits or merges at most one bucket.
///
/// A *record* is one entry: an allocation that contains its key. A *slot* is the address in a bucket that points to a
/// record, and is valid until the table next changes. This object only wraps the off-heap data, so it is cheap to
/// create per command.
///
/// @see <a href="https://en.wikipedia.org/wiki/Linear_hashing">Litwin's linear hashing</a>
public final class LinearHashTable {
    /// The average bytes of bucket memory per hash table entry.
    public static final int BYTES_PER_RECORD = 10;

    /// The table grows when it averages more than this many entries per bucket. It shrinks below half of that.
    private static final int FULL = 8;

    private static final int SPARSE = FULL / 2;

    /// The most entries that a bucket and its overflow buckets are assumed to hold. More are astronomically unlikely.
    private static final int LONGEST_CHAIN = 64;

    private static final int QUICK_PROBES = 4;
    private static final int TAG_SHIFT = 24;

    private final Memory memory;
    private final KeyHash hashing;
    private final KeyLayout layout;
    private int root;
    private long header;

    /// Temporarily holds a bucket's entries while the bucket is split or merged.
    private int[] moving = {};

    private byte[] tags = {};

    /// @param root the reference returned by [#create]
    public LinearHashTable(Memory memory, KeyHash hashing, KeyLayout layout, int root) {
        this.memory = memory;
        this.hashing = hashing;
        this.layout = layout;
        this.root = root;
        this.header = memory.at(root);
    }

    /// Makes an empty table.
    ///
    /// @return its reference
    public static int create(Memory memory) {
        int root = memory.allocate(Buckets.HEADER_SIZE);
        long header = memory.at(root);
        memory.putLong(header, 0);
        memory.putInt(Buckets.countAt(header), Buckets.FIRST);
        Buckets.EXTENTS.add(memory, Buckets.extentsAt(header), 0);
        memory.fill(Buckets.bucket(memory, header, 0), (long) Buckets.FIRST * Buckets.SIZE, (byte) 0);
        return root;
    }

    public int root() {
        return root;
    }

    public long size() {
        return Buckets.records(memory, header);
    }

    /// The number of entries that the table holds without growing.
    public long capacity() {
        return (long) buckets() * FULL;
    }

    int buckets() {
        return Buckets.count(memory, header);
    }

    private long bucket(int number) {
        return Buckets.bucket(memory, header, number);
    }

    private long bucketOf(int hash) {
        return Buckets.bucketOf(memory, header, hash);
    }

    private static byte tag(int hash) {
        int tag = hash >>> TAG_SHIFT;
        return (byte) (tag == 0 ? 1 : tag);
    }

    // --- records ---

    public int hash(byte[] key, int offset, int length) {
        return hashing.hash(key, offset, length);
    }

    /// Returns the hash of an entry's key.
    public int hashOf(int record) {
        long at = memory.at(record);
        return hashing.hash(memory, layout.keyAt(memory, at), layout.keyLength(memory, at));
    }

    /// Returns the slot address of the key's record, or 0 if the key is absent.
    public long find(int hash, byte[] key, int offset, int length) {
        return BucketChain.find(memory, layout, bucketOf(hash), tag(hash), key, offset, length);
    }

    /// Whether the table contains the entry `record`, whose key has this hash. Only references are compared, so it
    /// is safe to ask about a freed entry.
    public boolean has(int hash, int record) {
        return BucketChain.slotOf(memory, bucketOf(hash), record) != 0;
    }

    /// Returns the address of the bucket slot that points to the entry `record`. The entry must be in the table.
    public long slotOf(int hash, int record) {
        long slot = BucketChain.slotOf(memory, bucketOf(hash), record);
        if (slot == 0) {
            throw new IllegalStateException(
                    "record " + Integer.toUnsignedString(record) + " is missing from its hash bucket");
        }
        return slot;
    }

    /// Speeds up [#find] for several keys, by loading their buckets and then their entries into the CPU cache.
    ///
    /// @param references each key's hash table; overwritten with the entry that probably matches the key, or 0
    public static void prefetch(Memory memory, int[] references, int[] hashes, int count) {
        for (int i = 0; i < count; i++) {
            references[i] = memory.reference(Buckets.bucketOf(memory, memory.at(references[i]), hashes[i]));
        }
        memory.prefetch(references, 0, count);
        for (int i = 0; i < count; i++) {
            long bucket = memory.at(references[i]);
            int index = BucketChain.indexOfTag(memory, bucket, tag(hashes[i]));
            references[i] = index < Buckets.SLOTS ? memory.getInt(Buckets.slotAt(bucket, index)) : 0;
        }
        memory.prefetchFully(references, 0, count);
    }

    /// Returns the hash table entry in a slot that `find` returned, as an off-heap reference.
    public int record(long slot) {
        return memory.getInt(slot);
    }

    /// Adds an entry. Its key must not be in the table yet.
    public void add(int hash, int record) {
        BucketChain.add(memory, bucketOf(hash), tag(hash), record);
        resize(1);
        if (size() > capacity()) {
            split();
        }
    }

    private void resize(int change) {
        memory.willWrite(header, Long.BYTES);
        memory.putLong(header, size() + change);
    }

    /// Replaces the entry in a slot with another that has the same key. The caller must free the old entry.
    public void replace(long slot, int record) {
        BucketChain.replace(memory, slot, record);
    }

    /// Removes an entry from the hash table. The caller is responsible for freeing it.
    public void remove(int hash, long slot) {
        BucketChain.remove(memory, bucketOf(hash), slot);
        resize(-1);
        if (isSparse()) {
            merge();
        }
    }

    private boolean isSparse() {
        return buckets() > Buckets.FIRST && size() < (long) buckets() * SPARSE;
    }

    // --- growing and shrinking ---

    /// Grows the table in advance to hold the given number of entries, so that adding them causes no rehashing.
    ///
    /// @param max the maximum number of buckets to add in this call
    /// @return true if no further call is needed: the table is large enough, or memory has run out
    public boolean reserve(long records, int max) {
        int before = buckets();
        int wanted = (int) Math.min((records + FULL - 1) / FULL, before + (long) max);
        while (buckets() < wanted) {
            int present = buckets();
            split();
            if (buckets() == present) {
                return true;
            }
        }
        return capacity() >= records;
    }

    /// Removes surplus buckets after [#reserve] was called with too high an estimate. Picking a random entry is
    /// slow in a mostly empty table.
    ///
    /// @param max the maximum number of buckets to remove in this call
    /// @return whether any bucket was removed
    public boolean trim(int max) {
        int before = buckets();
        for (int i = 0; i < max && isSparse(); i++) {
            merge();
        }
        return buckets() < before;
    }

    private void split() {
        int added = buckets();
        if (Buckets.EXTENTS.isFirst(added) && !addExtent(added)) {
            return;
        }
        int half = Integer.highestOneBit(added);
        long source = bucket(added - half);
        int count = takeAll(source);
        setBuckets(added + 1);
        long target = bucket(added);
        BucketChain.clear(memory, target);
        memory.prefetch(moving, 0, count);
        for (int i = 0; i < count; i++) {
            int hash = hashOf(moving[i]);
            BucketChain.add(memory, (hash & half) == 0 ? source : target, tag(hash), moving[i]);
        }
    }

    /// Allocates more buckets. Returns false if out of memory; chains then grow longer until memory is available.
    private boolean addExtent(int first) {
        try {
            Buckets.EXTENTS.add(memory, Buckets.extentsAt(header), first);
            return true;
        } catch (MemoryRefusedException _) {
            return false;
        }
    }

    /// Shrinks the table by merging its last bucket into the one it was split from. The merge may need a new
    /// overflow bucket, so it is skipped if memory is full.
    private void merge() {
        if (!memory.prepare(Buckets.SIZE)) {
            return;
        }
        int removed = buckets() - 1;
        int count = takeAll(bucket(removed));
        long target = bucket(removed - Integer.highestOneBit(removed));
        setBuckets(removed);
        for (int i = 0; i < count; i++) {
            BucketChain.add(memory, target, tags[i], moving[i]); // no need to hash the key again
        }
        if (Buckets.EXTENTS.isFirst(removed)) {
            Buckets.EXTENTS.remove(memory, Buckets.extentsAt(header), removed);
        }
    }

    private void setBuckets(int count) {
        memory.willWrite(Buckets.countAt(header), Integer.BYTES);
        memory.putInt(Buckets.countAt(header), count);
    }

    /// Moves all entries of a bucket chain into the `moving` array, and their hash bytes into `tags`. Frees the
    /// chain's overflow buckets.
    ///
    /// @return the number of entries
    private int takeAll(long first) {
        int count = 0;
        for (long bucket = first; bucket != 0; ) {
            int taken = BucketChain.taken(memory, bucket);
            if (count + taken > moving.length) {
                moving = Arrays.copyOf(moving, moving.length + LONGEST_CHAIN);
                tags = Arrays.copyOf(tags, moving.length);
            }
            for (int index = 0; index < taken; index++) {
                tags[count] = memory.getByte(bucket + index);
                moving[count++] = memory.getInt(Buckets.slotAt(bucket, index));
            }
            long next = BucketChain.next(memory, bucket);
            if (bucket != first) {
                memory.free(memory.reference(bucket));
            }
            bucket = next;
        }
        BucketChain.clear(memory, first);
        return count;
    }

    // --- scanning and sampling ---

    /// Performs one SCAN step. An entry that exists throughout the scan is visited at least once, and one that is
    /// absent throughout is never visited. The visitor must not modify the table.
    ///
    /// As in Redis, the cursor is a bucket index that is incremented in reverse bit order, so it stays valid when
    /// the table grows or shrinks. It ranges over the bucket count rounded down to a power of two. A step visits
    /// that bucket and the one split from it, if any.
    ///
    /// @param cursor 0 to start
    /// @return the next cursor, or 0 when the scan is complete
    public long scan(long cursor, IntConsumer visitor) {
        int buckets = buckets();
        int powerOfTwo = Integer.highestOneBit(buckets);
        int number = (int) cursor & (powerOfTwo - 1);
        BucketChain.visit(memory, bucket(number), visitor);
        if (number + powerOfTwo < buckets) {
            BucketChain.visit(memory, bucket(number + powerOfTwo), visitor);
        }
        return Long.reverse(Long.reverse(cursor | -(long) powerOfTwo) + 1);
    }

    /// Returns a random entry, each with equal probability, or 0 if the table is empty.
    public int random(RandomGenerator random) {
        int record = 0;
        while (record == 0 && size() > 0) {
            // Treat all bucket chains as equally long, and retry if the chosen slot is empty. Otherwise entries in
            // short chains would be picked more often.
            record = probe(random, LONGEST_CHAIN);
        }
        return record;
    }

    /// Returns a random entry with far fewer cache misses than [#random]. The choice is not uniform: entries in
    /// overflow buckets are picked less often.
    public int sample(RandomGenerator random) {
        int record = 0;
        for (int i = 0; i < QUICK_PROBES && record == 0 && size() > 0; i++) {
            record = probe(random, Buckets.SLOTS);
        }
        return record == 0 ? random(random) : record;
    }

    /// Makes one attempt to pick a random entry: chooses a bucket chain, then one of its first `places` slots.
    /// Returns 0 if that slot is empty.
    private int probe(RandomGenerator random, int places) {
        long bucket = bucket(random.nextInt(buckets()));
        int index = random.nextInt(places);
        for (; index >= Buckets.SLOTS && bucket != 0; index -= Buckets.SLOTS) {
            bucket = BucketChain.next(memory, bucket);
        }
        return bucket != 0 && memory.getByte(bucket + index) != 0 ? memory.getInt(Buckets.slotAt(bucket, index)) : 0;
    }

    // --- defragmentation and freeing ---

    /// Incrementally defragments the table's buckets and records.
    ///
    /// @param from the first bucket: 0, then the result of the previous call
    /// @param move relocates a record if needed and returns its current reference
    /// @return the bucket to continue from, or 0 when done
    public int compact(int from, int count, IntUnaryOperator move) {
        int buckets = buckets();
        if (from == 0) {
            Buckets.EXTENTS.compact(memory, Buckets.extentsAt(header), buckets);
        }
        int end = Math.min(buckets, from + count);
        for (int number = from; number < end; number++) {
            BucketChain.compact(memory, bucket(number), move);
        }
        return end == buckets ? 0 : end;
    }

    /// Defragments the table's header.
    ///
    /// @return the table's possibly changed reference, which the caller must store
    public int compactRoot() {
        if (memory.isSparse(root)) {
            root = memory.move(root);
            header = memory.at(root);
        }
        return root;
    }

    /// Frees up to `maxBuckets` buckets, starting with the last. After the first call, the table must not be used
    /// for anything else.
    ///
    /// @param free takes ownership of each entry
    /// @return whether the table is completely freed
    public boolean freeIncrementally(int maxBuckets, IntConsumer free) {
        int left = buckets();
        for (int i = 0; i < maxBuckets && left > 0; i++) {
            int count = takeAll(bucket(--left));
            memory.prefetch(moving, 0, count); // freeing an entry reads it, so load it into the CPU cache
            for (int j = 0; j < count; j++) {
                free.accept(moving[j]);
            }
            if (Buckets.EXTENTS.isFirst(left)) {
                Buckets.EXTENTS.remove(memory, Buckets.extentsAt(header), left);
            }
        }
        if (left == 0) {
            memory.free(root);
            return true;
        }
        setBuckets(left);
        return false;
    }
}
