package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/// Lookup, insertion and removal in one bucket of a [LinearHashTable] and its overflow buckets.
///
/// Entries fill each bucket from the front. For each, the bucket stores a *tag*: one nonzero byte of the key's hash. A
/// lookup first compares the tags, up to eight at a time.
final class BucketChain {
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGHS = 0x8080808080808080L;

    private BucketChain() {}

    /// Looks up a key in a chain of hash buckets. Returns the address of the bucket slot that points to its entry,
    /// or 0 if the key is absent.
    static long find(Memory memory, KeyLayout layout, long first, byte tag, byte[] key, int offset, int length) {
        long wanted = ONES * (tag & 0xFF);
        for (long bucket = first; ; ) {
            long found = findIn(memory, layout, bucket, 0, memory.getLong(bucket) ^ wanted, key, offset, length);
            if (found != 0) {
                return found;
            }
            long tail = memory.getLong(bucket + Long.BYTES); // hash bytes of slots 8-11, then the next-bucket link
            long others = (tail ^ wanted) | 0xFFFFFFFF00000000L;
            found = findIn(memory, layout, bucket, Long.BYTES, others, key, offset, length);
            int link = (int) (tail >>> Integer.SIZE);
            if (found != 0 || link == 0) {
                return found;
            }
            bucket = memory.at(link);
        }
    }

    /// Searches eight slots of a hash bucket for the key. Returns the matching slot's address, or 0.
    ///
    /// @param tags one byte per slot, which is zero if the slot's stored hash byte equals the key's
    private static long findIn(
            Memory memory, KeyLayout layout, long bucket, int index, long tags, byte[] key, int offset, int length) {
        // Visit each slot whose stored hash byte seems to match the key's. False matches are harmless, because the full
        // key is compared next.
        for (long hits = zeros(tags); hits != 0; hits &= hits - 1) {
            long slot = Buckets.slotAt(bucket, index + (Long.numberOfTrailingZeros(hits) >>> 3));
            int reference = memory.getInt(slot);
            if (reference != 0 && hasKey(memory, layout, memory.at(reference), key, offset, length)) {
                return slot;
            }
        }
        return 0;
    }

    private static boolean hasKey(Memory memory, KeyLayout layout, long record, byte[] key, int offset, int length) {
        return layout.keyLength(memory, record) == length
                && memory.hasBytes(layout.keyAt(memory, record), key, offset, length);
    }

    /// Finds the zero bytes in a long: the result has 0x80 in each of them. The lowest match is exact, but higher
    /// ones may be false positives.
    private static long zeros(long bytes) {
        return (bytes - ONES) & ~bytes & HIGHS;
    }

    /// Returns the address of the bucket slot that points to the entry `record`, or 0 if no bucket in this chain does.
    static long slotOf(Memory memory, long first, int record) {
        for (long bucket = first; bucket != 0; bucket = next(memory, bucket)) {
            for (int index = 0; index < Buckets.SLOTS; index++) {
                long slot = Buckets.slotAt(bucket, index);
                if (memory.getInt(slot) == record) {
                    return slot;
                }
            }
        }
        return 0;
    }

    /// Returns the index of the bucket's first slot with this tag (one byte of the hash), or at least
    /// `Buckets.SLOTS` if there is none.
    static int indexOfTag(Memory memory, long bucket, byte tag) {
        long wanted = ONES * (tag & 0xFF);
        long hits = zeros(memory.getLong(bucket) ^ wanted);
        if (hits != 0) {
            return Long.numberOfTrailingZeros(hits) >>> 3;
        }
        hits = zeros(memory.getInt(bucket + Long.BYTES) ^ wanted);
        return Long.BYTES + (Long.numberOfTrailingZeros(hits) >>> 3);
    }

    /// Counts the used slots in a hash bucket. Slots fill from the front, so this is the index of the first empty one.
    static int taken(Memory memory, long bucket) {
        long free = zeros(memory.getLong(bucket));
        if (free != 0) {
            return Long.numberOfTrailingZeros(free) >>> 3;
        }
        free = zeros(memory.getInt(bucket + Long.BYTES) & 0xFFFFFFFFL); // zero padding makes a full bucket count as 12
        return Long.BYTES + (Long.numberOfTrailingZeros(free) >>> 3);
    }

    /// Returns the next overflow bucket, or 0 at the end of the chain.
    static long next(Memory memory, long bucket) {
        int link = memory.getInt(Buckets.linkAt(bucket));
        return link == 0 ? 0 : memory.at(link);
    }

    static void add(Memory memory, long first, byte tag, int record) {
        long bucket = first;
        while (true) {
            int index = taken(memory, bucket);
            if (index < Buckets.SLOTS) {
                memory.willWrite(bucket, Buckets.SIZE);
                memory.putByte(bucket + index, tag);
                memory.putInt(Buckets.slotAt(bucket, index), record);
                return;
            }
            int link = memory.getInt(Buckets.linkAt(bucket));
            if (link == 0) {
                link = memory.allocate(Buckets.SIZE);
                clear(memory, memory.at(link));
                link(memory, bucket, link);
            }
            bucket = memory.at(link);
        }
    }

    static void clear(Memory memory, long bucket) {
        memory.willWrite(bucket, Buckets.SIZE);
        memory.fill(bucket, Buckets.SIZE, (byte) 0);
    }

    private static void link(Memory memory, long bucket, int further) {
        memory.willWrite(Buckets.linkAt(bucket), Integer.BYTES);
        memory.putInt(Buckets.linkAt(bucket), further);
    }

    /// Points a bucket slot at another entry. The key must be the same, because the slot's stored hash byte is not
    /// updated.
    static void replace(Memory memory, long slot, int record) {
        memory.willWrite(slot, Integer.BYTES);
        memory.putInt(slot, record);
    }

    /// Removes the entry in a bucket slot. The last entry of the bucket chain moves there, so that no gap remains.
    static void remove(Memory memory, long first, long slot) {
        long before = 0;
        long last = first;
        for (long next = next(memory, last); next != 0; next = next(memory, last)) {
            before = last;
            last = next;
        }
        int index = taken(memory, last) - 1;
        long bucket = slot & -Buckets.SIZE;
        memory.willWrite(bucket, Buckets.SIZE);
        memory.putByte(bucket + Buckets.slotIndex(slot), memory.getByte(last + index));
        memory.putInt(slot, memory.getInt(Buckets.slotAt(last, index)));
        if (index == 0 && before != 0) {
            link(memory, before, 0);
            memory.free(memory.reference(last));
        } else {
            memory.willWrite(last, Buckets.SIZE);
            memory.putByte(last + index, (byte) 0);
            memory.putInt(Buckets.slotAt(last, index), 0);
        }
    }

    static void visit(Memory memory, long first, IntConsumer visitor) {
        for (long bucket = first; bucket != 0; bucket = next(memory, bucket)) {
            int taken = taken(memory, bucket);
            for (int index = 0; index < taken; index++) {
                visitor.accept(memory.getInt(Buckets.slotAt(bucket, index)));
            }
        }
    }

    /// Defragments the chain's overflow buckets and records.
    ///
    /// @param move relocates a record if needed and returns its current reference
    static void compact(Memory memory, long first, IntUnaryOperator move) {
        for (long bucket = first; bucket != 0; ) {
            compactRecords(memory, bucket, move);
            int link = memory.getInt(Buckets.linkAt(bucket));
            if (link != 0 && memory.isSparse(link)) {
                link = memory.move(link);
                link(memory, bucket, link);
            }
            bucket = link == 0 ? 0 : memory.at(link);
        }
    }

    private static void compactRecords(Memory memory, long bucket, IntUnaryOperator move) {
        int taken = taken(memory, bucket);
        for (int index = 0; index < taken; index++) {
            long slot = Buckets.slotAt(bucket, index);
            int record = memory.getInt(slot);
            int moved = move.applyAsInt(record);
            if (moved != record) {
                replace(memory, slot, moved);
            }
        }
    }
}
