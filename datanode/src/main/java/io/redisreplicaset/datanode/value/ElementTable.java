package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.LinearHashTable;
import io.redisreplicaset.datanode.structure.TableCopier;
import io.redisreplicaset.datanode.structure.TableIterator;
import io.redisreplicaset.datanode.structure.TableLoader;
import io.redisreplicaset.datanode.structure.TreeAppender;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;

/// The hash table of a large set, hash or sorted set. Each entry is an [ElementRecord].
final class ElementTable {
    private final Memory memory;
    private final LinearHashTable table;

    ElementTable(ValueParts parts, int root) {
        this.memory = parts.memory();
        this.table = new LinearHashTable(memory, parts.hashing(), ElementRecord.LAYOUT, root);
    }

    static ElementTable create(ValueParts parts) {
        return new ElementTable(parts, LinearHashTable.create(parts.memory()));
    }

    /// Fills this new table with copies of another table's elements.
    void copyAll(ElementTable source) {
        TableCopier.copy(memory, source.root(), root(), record -> ElementRecord.duplicate(memory, record));
    }

    /// Fills this new table and the new `tree` with copies of another table's elements.
    ///
    /// @param sourceTree the tree that sorts them: all members by score, or the fields with a TTL by expiry
    void copyAll(ElementTable source, int sourceTree, int tree) {
        boolean _ = table.reserve(source.size(), Integer.MAX_VALUE);
        TreeIterator sorted = CountedBTree.iterator(memory, sourceTree);
        try (TableLoader loader = new TableLoader(memory, table);
                TreeAppender appender = new TreeAppender(memory, tree)) {
            for (int record = sorted.nextRecord(); record != 0; record = sorted.nextRecord()) {
                int copy = ElementRecord.duplicate(memory, record);
                loader.add(copy);
                appender.append(sorted.number(), copy, 1);
            }
            if (sorted.size() < source.size()) {
                source.copyFieldsWithoutTtl(loader);
            }
        }
    }

    private void copyFieldsWithoutTtl(TableLoader loader) {
        TableIterator fields = new TableIterator(memory, root());
        for (int field = fields.next(); field != 0; field = fields.next()) {
            if (ElementRecord.time(memory, memory.at(field)) == HashValue.NO_TTL) {
                loader.add(ElementRecord.duplicate(memory, field));
            }
        }
    }

    int root() {
        return table.root();
    }

    long size() {
        return table.size();
    }

    /// Returns the off-heap reference of the element, or 0 if it is absent.
    int find(byte[] element, int offset, int length) {
        long slot = table.find(table.hash(element, offset, length), element, offset, length);
        return slot == 0 ? 0 : table.record(slot);
    }

    /// Adds an element that is not in the table yet, and returns its off-heap reference. Space for the value is
    /// allocated, but the caller must fill it.
    int add(byte[] element, int offset, int length, int valueLength) {
        int record = ElementRecord.make(memory, length, valueLength);
        memory.copyIn(element, offset, ElementRecord.LAYOUT.keyAt(memory, memory.at(record)), length);
        table.add(table.hash(element, offset, length), record);
        return record;
    }

    /// Sets an element's value, adding the element if it is absent.
    ///
    /// @return whether the element is new
    boolean put(byte[] element, int offset, int length, byte[] value, int valueOffset, int valueLength) {
        int hash = table.hash(element, offset, length);
        long slot = table.find(hash, element, offset, length);
        if (slot == 0) {
            int record = add(element, offset, length, valueLength);
            memory.copyIn(value, valueOffset, ElementRecord.valueAt(memory, memory.at(record)), valueLength);
            return true;
        }
        int present = table.record(slot);
        long at = ElementRecord.valueAt(memory, memory.at(present));
        boolean isInPlace = ElementRecord.valueLength(memory, memory.at(present)) == valueLength
                && memory.isFreeToWrite(at, valueLength);
        if (isInPlace) {
            memory.willWrite(at, valueLength);
            memory.copyIn(value, valueOffset, at, valueLength);
            return false;
        }
        int record = ElementRecord.make(memory, length, valueLength);
        memory.copyIn(element, offset, ElementRecord.LAYOUT.keyAt(memory, memory.at(record)), length);
        memory.copyIn(value, valueOffset, ElementRecord.valueAt(memory, memory.at(record)), valueLength);
        table.replace(slot, record);
        memory.free(present);
        return false;
    }

    /// Replaces an element's record and frees the old one.
    void replace(int present, int record) {
        table.replace(table.slotOf(table.hashOf(present), present), record);
        memory.free(present);
    }

    /// Removes an element from the hash table, but leaves it to the caller to free the element's memory.
    void detach(int record) {
        int hash = table.hashOf(record);
        table.remove(hash, table.slotOf(hash, record));
    }

    /// Removes and frees an element, and returns whether the element existed.
    boolean remove(byte[] element, int offset, int length) {
        int hash = table.hash(element, offset, length);
        long slot = table.find(hash, element, offset, length);
        if (slot == 0) {
            return false;
        }
        int record = table.record(slot);
        table.remove(hash, slot);
        memory.free(record);
        return true;
    }

    long scan(long cursor, IntConsumer visitor) {
        return table.scan(cursor, visitor);
    }

    int random(RandomGenerator random) {
        return table.random(random);
    }

    boolean freeIncrementally(int maxBuckets) {
        return table.freeIncrementally(maxBuckets, memory::free);
    }

    int compactRoot() {
        return table.compactRoot();
    }

    int compact(int from, int buckets, IntUnaryOperator move) {
        return table.compact(from, buckets, move);
    }

    /// Estimates the memory usage of the table and its records from a sample.
    long bytes(int samples) {
        long records = samples >= size() ? TableIterator.recordBytes(memory, root()) : size() * averageBytes(samples);
        return memory.sizeOf(root()) + size() * LinearHashTable.BYTES_PER_RECORD + records;
    }

    private long averageBytes(int samples) {
        long[] sampled = new long[2];
        for (long cursor = 0; sampled[0] < samples; ) {
            cursor = table.scan(cursor, record -> {
                sampled[0]++;
                sampled[1] += memory.sizeOf(record);
            });
            if (cursor == 0) {
                break;
            }
        }
        return sampled[0] == 0 ? 0 : sampled[1] / sampled[0];
    }
}
