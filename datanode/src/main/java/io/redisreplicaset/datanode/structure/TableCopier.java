package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.IntUnaryOperator;

/// Copies a [LinearHashTable] bucket by bucket. Each copy of a record gets the slot that the original has, so no
/// key is hashed.
public final class TableCopier {
    private final Memory memory;
    private final IntUnaryOperator copyRecord;

    /// Returns the source's records in the order of their slots, and prefetches them.
    private final TableIterator records;

    private final long source;
    private final long target;

    private TableCopier(Memory memory, int source, int target, IntUnaryOperator copyRecord) {
        this.memory = memory;
        this.copyRecord = copyRecord;
        this.records = new TableIterator(memory, source);
        this.source = memory.at(source);
        this.target = memory.at(target);
    }

    /// Fills `target`, a table that this command has created. If memory runs out, the target owns the records
    /// copied so far, and can only be freed.
    public static void copy(Memory memory, int source, int target, IntUnaryOperator copyRecord) {
        new TableCopier(memory, source, target, copyRecord).copyAll();
    }

    private void copyAll() {
        int buckets = Buckets.count(memory, source);
        for (int number = 0; number < buckets; number++) {
            if (number >= Buckets.FIRST) {
                addBucket(number);
            }
            copyChain(Buckets.bucket(memory, source, number), Buckets.bucket(memory, target, number));
        }
        memory.putLong(target, records.size());
    }

    private void addBucket(int number) {
        if (Buckets.EXTENTS.isFirst(number)) {
            Buckets.EXTENTS.add(memory, Buckets.extentsAt(target), number);
        }
        memory.putInt(Buckets.countAt(target), number + 1);
    }

    private void copyChain(long from, long to) {
        BucketChain.clear(memory, to);
        int taken = BucketChain.taken(memory, from);
        for (int index = 0; index < taken; index++) {
            memory.putInt(Buckets.slotAt(to, index), copyRecord.applyAsInt(records.next()));
            memory.putByte(to + index, memory.getByte(from + index));
        }
        long overflow = BucketChain.next(memory, from);
        if (overflow != 0) {
            int added = memory.allocate(Buckets.SIZE);
            memory.putInt(Buckets.linkAt(to), added);
            copyChain(overflow, memory.at(added));
        }
    }
}
