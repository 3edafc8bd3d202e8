package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.Listpack;
import io.redisreplicaset.datanode.structure.ListpackBatch;
import io.redisreplicaset.datanode.structure.ListpackReader;
import io.redisreplicaset.datanode.structure.TreeCursor;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.function.Predicate;

/// Stores a hash in which some fields have a TTL. Other hashes use no memory for this feature.
///
/// A small hash is a listpack. A large one is a hash table, plus a tree that sorts the fields by expiry.
///
/// ```
///     root:      int slot in the database's index of such hashes | int listpack or table | int tree (with a table)
///     listpack:  (field, value, expiry) triples sorted by expiry; fields without a TTL come last, with 0
///     table:     as in any large hash; fields with a TTL store their expiry and are also in the tree
/// ```
/// The earliest expiry comes first, so one read shows whether any field has a TTL or has expired. When the last TTL is
/// removed, the hash reverts to its ordinary encoding.
final class ExpiringFields {
    private static final int FIELDS = 4;
    private static final int TREE = 8;
    private static final int ROOT_SIZE = 12;

    /// Listpack entries per hash field: name, value and expiry.
    private static final int STRIDE = 3;

    /// Defragmentation processes the hash table first, then the tree of expiry times. This offset is added to the
    /// cursor while it is in the tree.
    private static final long IN_TREE = 1L << 32;

    private final HashValue hash;
    private final ValueParts parts;
    private final Memory memory;

    ExpiringFields(HashValue hash) {
        this.hash = hash;
        this.parts = hash.parts;
        this.memory = hash.memory;
    }

    // ---- Accessing the hash's root record, and its listpack, table and tree

    /// Returns the off-heap reference of the listpack or hash table that holds the hash's fields. Works on both
    /// live data and a snapshot.
    static int of(DataReader data, int root) {
        return data.getInt(data.at(root) + FIELDS);
    }

    /// Returns the reference of the tree that orders the fields of a large hash by expiry, or 0 if it has none.
    static int treeOf(DataReader data, int root) {
        return data.getInt(data.at(root) + TREE);
    }

    /// Returns this hash's position in its database's array of hashes with field TTLs, which active expiry samples.
    static int indexSlot(Memory memory, int root) {
        return memory.getInt(memory.at(root));
    }

    static void indexSlot(Memory memory, int root, int indexSlot) {
        memory.willWrite(memory.at(root), Integer.BYTES);
        memory.putInt(memory.at(root), indexSlot);
    }

    private static int makeRoot(Memory memory, int fields) {
        int root = memory.allocate(ROOT_SIZE);
        memory.putInt(memory.at(root), 0);
        memory.putInt(memory.at(root) + FIELDS, fields);
        memory.putInt(memory.at(root) + TREE, 0);
        return root;
    }

    private void updateFields(int fields) {
        long at = memory.at(hash.root()) + FIELDS;
        if (memory.getInt(at) != fields) {
            memory.willWrite(at, Integer.BYTES);
            memory.putInt(at, fields);
        }
    }

    private boolean isListpack() {
        return hash.encoding() == Encoding.SHORT_EXPIRING_HASH;
    }

    private Listpack listpack() {
        return new Listpack(memory, of(memory, hash.root()));
    }

    private ElementTable table() {
        return new ElementTable(parts, of(memory, hash.root()));
    }

    private OptionalTree tree() {
        return new OptionalTree(memory, memory.at(hash.root()) + TREE);
    }

    // ---- Converting the hash between encodings

    /// Converts an ordinary hash to the encoding that supports field TTLs.
    static void enableTtls(HashValue hash) {
        Memory memory = hash.memory;
        if (hash.encoding() == Encoding.HASH) {
            hash.updateRoot(Encoding.EXPIRING_HASH, makeRoot(memory, hash.root()));
            return;
        }
        Listpack before = new Listpack(memory, hash.root());
        ListpackBatch elements = new ListpackBatch();
        for (int at = before.first(); at != 0; ) {
            int valueAt = before.next(at);
            elements.add(before, at).add(before, valueAt).add(HashValue.NO_TTL);
            at = before.next(valueAt);
        }
        Listpack listpack = Listpack.create(memory);
        listpack.append(elements);
        hash.updateRoot(Encoding.SHORT_EXPIRING_HASH, makeRoot(memory, listpack.reference()));
        before.free();
    }

    private void revertIfNoTtls() {
        if (earliestExpiry(memory, hash.encoding(), hash.root()) != Long.MAX_VALUE) {
            return;
        }
        int root = hash.root();
        if (isListpack()) {
            Listpack before = listpack();
            ListpackBatch elements = new ListpackBatch();
            for (int at = before.first(); at != 0; ) {
                int valueAt = before.next(at);
                elements.add(before, at).add(before, valueAt);
                at = before.next(before.next(valueAt));
            }
            Listpack listpack = Listpack.create(memory);
            listpack.append(elements);
            hash.updateRoot(Encoding.SHORT_HASH, listpack.reference());
            before.free();
        } else {
            hash.updateRoot(Encoding.HASH, of(memory, root)); // the expiry tree was freed with its last entry
        }
        memory.free(root);
    }

    private void convertToTable() {
        Listpack listpack = listpack();
        ElementTable table = ElementTable.create(parts);
        updateFields(table.root());
        hash.updateRoot(Encoding.EXPIRING_HASH, hash.root());
        OptionalTree tree = tree();
        for (int at = listpack.first(); at != 0; ) {
            int valueAt = listpack.next(at);
            int timeAt = listpack.next(valueAt);
            byte[] field = listpack.bytes(at);
            byte[] value = listpack.bytes(valueAt);
            long time = listpack.number(timeAt);
            table.put(field, 0, field.length, value, 0, value.length);
            if (time != HashValue.NO_TTL) {
                expire(table, tree, table.find(field, 0, field.length), time);
            }
            at = listpack.next(timeAt);
        }
        listpack.free();
    }

    // ---- Reading and setting field TTLs, and removing expired fields

    /// The expiry time of the field at listpack offset `at`.
    static long timeAt(ListpackReader listpack, int at) {
        return listpack.number(listpack.next(listpack.next(at)));
    }

    private long timeOf(int record) {
        return ElementRecord.time(memory, memory.at(record));
    }

    /// The earliest field expiry, in live or snapshot data; `Long.MAX_VALUE` if no field has a TTL.
    static long earliestExpiry(DataReader data, Encoding encoding, int root) {
        long time = HashValue.NO_TTL;
        if (encoding == Encoding.SHORT_EXPIRING_HASH) {
            ListpackReader listpack = new ListpackReader(data, of(data, root));
            int first = listpack.first();
            time = first == 0 ? HashValue.NO_TTL : timeAt(listpack, first);
        } else {
            int tree = data.getInt(data.at(root) + TREE);
            if (tree != 0) {
                TreeIterator inOrder = CountedBTree.iterator(data, tree);
                time = inOrder.next() ? inOrder.number() : HashValue.NO_TTL;
            }
        }
        return time == HashValue.NO_TTL ? Long.MAX_VALUE : time;
    }

    /// Counts the fields that expire before `millis`.
    long before(long millis) {
        if (!isListpack()) {
            TreeCursor end = tree().cursor((time, _) -> time < millis);
            return end == null ? 0 : end.position();
        }
        Listpack listpack = listpack();
        int before = 0;
        for (int at = listpack.first(); at != 0; ) {
            int timeAt = listpack.next(listpack.next(at));
            long time = listpack.number(timeAt);
            if (time == HashValue.NO_TTL || time >= millis) {
                break;
            }
            before++;
            at = listpack.next(timeAt);
        }
        return before;
    }

    /// Returns a field's expiry time, [HashValue#NO_TTL] if it has no TTL, or [HashValue#NO_FIELD].
    long time(byte[] field, int offset, int length) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = find(listpack, field, offset, length);
            return at == 0 ? HashValue.NO_FIELD : timeAt(listpack, at);
        }
        int record = table().find(field, offset, length);
        return record == 0 ? HashValue.NO_FIELD : timeOf(record);
    }

    /// Sets the expiry time of an existing field. [HashValue#NO_TTL] removes its TTL.
    void expire(byte[] field, int offset, int length, long time) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = find(listpack, field, offset, length);
            ListpackBatch value = new ListpackBatch().add(listpack, listpack.next(at));
            listpack.remove(at, STRIDE);
            insert(listpack, new ListpackBatch().add(field, offset, length).addAll(value), time);
            updateFields(listpack.reference());
        } else {
            ElementTable table = table();
            expire(table, tree(), table.find(field, offset, length), time);
        }
        if (time == HashValue.NO_TTL) {
            revertIfNoTtls();
        }
    }

    private void expire(ElementTable table, OptionalTree tree, int record, long time) {
        if (timeOf(record) == time) {
            return;
        }
        if (ElementRecord.isLarge(memory, record)) {
            unindex(tree, record);
            ElementRecord.setTime(memory, record, time);
            index(tree, record);
        } else {
            replace(table, tree, record, ElementRecord.copy(memory, record, time));
        }
    }

    /// Replaces a hash field's allocation with a new one, both in the hash table and in the tree that sorts fields
    /// by expiry.
    private void replace(ElementTable table, OptionalTree tree, int present, int record) {
        unindex(tree, present);
        table.replace(present, record);
        index(tree, record);
    }

    private void unindex(OptionalTree tree, int record) {
        long time = timeOf(record);
        if (time != HashValue.NO_TTL) {
            tree.remove(ElementRecord.orderOf(memory, record, time));
        }
    }

    private void index(OptionalTree tree, int record) {
        long time = timeOf(record);
        if (time != HashValue.NO_TTL) {
            tree.add(ElementRecord.orderOf(memory, record, time), time, record);
        }
    }

    /// Removes fields that expire before `millis`, earliest first.
    ///
    /// @param max the maximum number to remove
    void removeBefore(long millis, int max, Predicate<byte[]> removed) {
        boolean shouldContinue = true;
        if (isListpack()) {
            Listpack listpack = listpack();
            long over = Math.min(max, before(millis));
            int count = 0;
            for (int at = listpack.first(); count < over && shouldContinue; count++) {
                shouldContinue = removed.test(listpack.bytes(at));
                at = listpack.next(listpack.next(listpack.next(at)));
            }
            if (count > 0) {
                listpack.remove(listpack.first(), STRIDE * count);
                updateFields(listpack.reference());
            }
        } else {
            ElementTable table = table();
            OptionalTree tree = tree();
            for (int i = 0; i < max && shouldContinue; i++) {
                int record = tree.first();
                if (record == 0 || timeOf(record) >= millis) {
                    break;
                }
                shouldContinue = removed.test(ElementRecord.element(memory, memory.at(record)));
                tree.removeFirst();
                table.detach(record);
                memory.free(record);
            }
        }
        revertIfNoTtls();
    }

    // ---- Finding, setting and removing fields

    private static int find(Listpack listpack, byte[] field, int offset, int length) {
        return listpack.find(field, offset, length, listpack.first(), STRIDE - 1);
    }

    /// Inserts a field and its value in expiry order, after any with the same expiry.
    private static void insert(Listpack listpack, ListpackBatch fieldAndValue, long time) {
        int at = time == HashValue.NO_TTL ? 0 : listpack.first();
        while (at != 0) {
            int timeAt = listpack.next(listpack.next(at));
            long there = listpack.number(timeAt);
            if (there == HashValue.NO_TTL || there > time) {
                break;
            }
            at = listpack.next(timeAt);
        }
        listpack.insertBefore(at, fieldAndValue.add(time));
    }

    /// Sets a field's value, adding the field if it is absent.
    ///
    /// @param keepsTime whether an existing field keeps its TTL
    void put(byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength, boolean keepsTime) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = find(listpack, field, offset, length);
            boolean isSmall = parts.limits().packsInHash(length)
                    && parts.limits().packsInHash(valueLength)
                    && parts.limits()
                            .packsHash(
                                    listpack.size() / STRIDE + (at == 0 ? 1 : 0),
                                    (long) listpack.length() + length + valueLength);
            if (isSmall || !hash.reserveForConversion(listpack)) {
                boolean losesTime = at != 0 && !keepsTime && timeAt(listpack, at) != HashValue.NO_TTL;
                if (at != 0 && !losesTime) {
                    listpack.replace(listpack.next(at), value, valueOffset, valueLength);
                } else {
                    if (at != 0) {
                        listpack.remove(at, STRIDE);
                    }
                    ListpackBatch added = new ListpackBatch().add(field, offset, length);
                    insert(listpack, added.add(value, valueOffset, valueLength), HashValue.NO_TTL);
                }
                updateFields(listpack.reference());
                if (losesTime) {
                    revertIfNoTtls();
                }
                return;
            }
            convertToTable();
        }
        ElementTable table = table();
        int present = table.find(field, offset, length);
        long before = present == 0 ? HashValue.NO_TTL : timeOf(present);
        if (before == HashValue.NO_TTL) {
            table.put(field, offset, length, value, valueOffset, valueLength);
            return;
        }
        long time = keepsTime ? before : HashValue.NO_TTL;
        int record = ElementRecord.make(memory, length, valueLength, time);
        memory.copyIn(field, offset, ElementRecord.LAYOUT.keyAt(memory, memory.at(record)), length);
        memory.copyIn(value, valueOffset, ElementRecord.valueAt(memory, memory.at(record)), valueLength);
        replace(table, tree(), present, record);
        if (!keepsTime) {
            revertIfNoTtls();
        }
    }

    /// Removes a field, which must exist.
    void remove(byte[] field, int offset, int length) {
        if (isListpack()) {
            Listpack listpack = listpack();
            listpack.remove(find(listpack, field, offset, length), STRIDE);
            updateFields(listpack.reference());
        } else {
            ElementTable table = table();
            int record = table.find(field, offset, length);
            long time = timeOf(record);
            if (time != HashValue.NO_TTL) {
                tree().remove(ElementRecord.orderOf(memory, record, time));
            }
            table.detach(record);
            memory.free(record);
        }
        revertIfNoTtls();
    }

    // ---- Copying, measuring, freeing and defragmenting the hash

    /// Copies this listpack-encoded hash.
    ///
    /// @return the off-heap reference of the copy, which is not yet stored under a key
    int copyListpack() {
        return makeRoot(memory, listpack().copy().reference());
    }

    /// Copies the fields of this large hash into a new one with [Encoding#HASH].
    void copyTableTo(HashValue target) {
        if (tree().size() == 0) {
            new ElementTable(parts, target.root()).copyAll(table());
            return;
        }
        enableTtls(target);
        ExpiringFields copy = new ExpiringFields(target);
        copy.tree().fill(tree -> copy.table().copyAll(table(), treeOf(memory, hash.root()), tree));
    }

    long bytes(int samples) {
        if (isListpack()) {
            return memory.sizeOf(hash.root()) + memory.sizeOf(of(memory, hash.root()));
        }
        OptionalTree tree = tree();
        return memory.sizeOf(hash.root())
                + table().bytes(samples)
                + tree.bytes()
                + tree.size() * OptionalTree.BYTES_PER_ENTRY;
    }

    boolean freeIncrementally(int maxBuckets) {
        if (isListpack()) {
            listpack().free();
        } else {
            OptionalTree tree = tree();
            if (tree.size() > 0) {
                boolean _ = tree.freeIncrementally(maxBuckets * 8, _ -> {});
                return false;
            }
            if (!table().freeIncrementally(maxBuckets)) {
                return false;
            }
        }
        memory.free(hash.root());
        return true;
    }

    long compact(long from, int slice) {
        if (from == 0 && memory.isSparse(hash.root())) {
            hash.updateRoot(hash.encoding(), memory.move(hash.root()));
        }
        if (isListpack()) {
            updateFields(listpack().compact());
            return 0;
        }
        if (from >= IN_TREE) {
            long next = tree().compact(from - IN_TREE, slice, record -> record);
            return next == 0 ? 0 : IN_TREE + next;
        }
        ElementTable table = table();
        if (from == 0) {
            updateFields(table.compactRoot());
        }
        OptionalTree tree = tree();
        long next = table.compact((int) from, slice, record -> {
            if (!memory.isSparse(record)) {
                return record;
            }
            long time = timeOf(record);
            return time == HashValue.NO_TTL
                    ? memory.move(record)
                    : tree.move(ElementRecord.orderOf(memory, record, time), record);
        });
        return next == 0 ? IN_TREE : next;
    }
}
