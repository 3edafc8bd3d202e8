package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.Listpack;
import io.redisreplicaset.datanode.structure.ListpackBatch;
import io.redisreplicaset.datanode.structure.SeekPredicate;
import io.redisreplicaset.datanode.structure.TreeCursor;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/// A sorted set, ordered by score and then by member bytes. A small one is a listpack of member-score pairs. A large
/// one is a hash table and a tree that share the same records.
///
/// Range operations take ranks; [#positionOf] converts score and lexicographic bounds to ranks.
///
/// ```
///     root of a large sorted set:  int table | int tree
/// ```
public final class SortedSetValue extends CollectionValue {
    private static final int TREE = 4;
    private static final int ROOT_SIZE = 8;

    /// Defragmentation processes the sorted set's hash table first, then its tree. This offset is added to the
    /// cursor while it is in the tree.
    private static final long IN_TREE = 1L << 32;

    /// Receives members with their scores.
    @FunctionalInterface
    public interface Visitor {
        void member(byte[] member, double score);
    }

    SortedSetValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        super(parts, encoding, root, holder);
    }

    public static SortedSetValue create(ValueParts parts) {
        int listpack = Listpack.create(parts.memory()).reference();
        return new SortedSetValue(parts, Encoding.SHORT_SORTED_SET, listpack, Holder.DETACHED);
    }

    private boolean isListpack() {
        return encoding() == Encoding.SHORT_SORTED_SET;
    }

    private Listpack listpack() {
        return new Listpack(memory, root());
    }

    private ElementTable table() {
        return new ElementTable(parts, tableOf(memory, root()));
    }

    static int tableOf(Memory memory, int root) {
        return memory.getInt(memory.at(root));
    }

    static int treeOf(DataReader data, int root) {
        return data.getInt(data.at(root) + TREE);
    }

    private CountedBTree tree() {
        return new CountedBTree(memory, treeOf(memory, root()));
    }

    @Override
    public long size() {
        return isListpack() ? listpack().size() / 2 : table().size();
    }

    // ---- Ordering members by score, then by their bytes

    /// Maps a score to a long with the same ordering, for use as the tree's sort key.
    private static long order(double score) {
        long bits = Double.doubleToRawLongBits(score + 0.0); // normalizes -0.0 to 0.0
        return bits ^ ((bits >> 63) & Long.MAX_VALUE);
    }

    private double scoreOf(int record) {
        return Double.longBitsToDouble(memory.getLong(ElementRecord.valueAt(memory, memory.at(record))));
    }

    private void setScore(int record, double score) {
        long at = ElementRecord.valueAt(memory, memory.at(record));
        memory.willWrite(at, Long.BYTES);
        memory.putLong(at, Double.doubleToRawLongBits(score));
    }

    /// Returns the predicate that locates a member in the tree sorted by score. The member's score must already be
    /// stored.
    private SeekPredicate orderOf(int record) {
        return ElementRecord.orderOf(memory, record, order(scoreOf(record)));
    }

    // ---- Looking up, adding and removing members

    /// Returns the member's score, or NaN if the member is absent.
    public double score(byte[] member, int offset, int length) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = listpack.find(member, offset, length, listpack.first(), 1);
            return at == 0 ? Double.NaN : PackedScore.read(listpack, listpack.next(at));
        }
        int record = table().find(member, offset, length);
        return record == 0 ? Double.NaN : scoreOf(record);
    }

    public double score(byte[] member) {
        return score(member, 0, member.length);
    }

    /// Sets a member's score, adding the member if it is absent.
    ///
    /// @return whether the member is new
    public boolean put(byte[] member, int offset, int length, double score) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = listpack.find(member, offset, length, listpack.first(), 1);
            boolean isNew = at == 0;
            boolean isSmall = parts.limits().packsInSortedSet(length)
                    && parts.limits().packsSortedSet(listpack.size() / 2 + (isNew ? 1 : 0));
            if (isSmall || !reserveForConversion(listpack)) {
                if (!isNew) {
                    listpack.remove(at, 2);
                }
                putInListpack(listpack, member, offset, length, score);
                updateRoot(Encoding.SHORT_SORTED_SET, listpack.reference());
                return isNew;
            }
            convertToTable();
        }
        ElementTable table = table();
        CountedBTree tree = tree();
        int record = table.find(member, offset, length);
        boolean isNew = record == 0;
        if (isNew) {
            record = table.add(member, offset, length, Double.BYTES);
        } else {
            tree.find(orderOf(record)).remove();
        }
        setScore(record, score);
        tree.add(orderOf(record), order(score), record, 1);
        return isNew;
    }

    public boolean put(byte[] member, double score) {
        return put(member, 0, member.length, score);
    }

    private void putInListpack(Listpack listpack, byte[] member, int offset, int length, double score) {
        int at = listpack.first();
        while (at != 0) {
            int scoreAt = listpack.next(at);
            double there = PackedScore.read(listpack, scoreAt);
            if (there > score || (there == score && isAfter(listpack.bytes(at), member, offset, length))) {
                break;
            }
            at = listpack.next(scoreAt);
        }
        ListpackBatch added = parts.elements(2, (long) length + Long.BYTES).add(member, offset, length);
        PackedScore.add(added, score);
        listpack.insertBefore(at, added);
    }

    private static boolean isAfter(byte[] other, byte[] member, int offset, int length) {
        return Arrays.compareUnsigned(other, 0, other.length, member, offset, offset + length) > 0;
    }

    private int createRoot(int table, int tree) {
        int root = memory.allocate(ROOT_SIZE);
        memory.putInt(memory.at(root), table);
        memory.putInt(memory.at(root) + TREE, tree);
        return root;
    }

    private void convertToTable() {
        Listpack listpack = listpack();
        updateRoot(
                Encoding.SORTED_SET, createRoot(ElementTable.create(parts).root(), CountedBTree.create(memory, false)));
        ElementTable table = table();
        CountedBTree tree = tree();
        for (int at = listpack.first(); at != 0; ) {
            int scoreAt = listpack.next(at);
            byte[] member = listpack.bytes(at);
            double score = PackedScore.read(listpack, scoreAt);
            int record = table.add(member, 0, member.length, Double.BYTES);
            setScore(record, score);
            tree.at(tree.size()).insertBefore(order(score), record, 1);
            at = listpack.next(scoreAt);
        }
        listpack.free();
    }

    /// Removes a member, and returns whether the member existed.
    public boolean remove(byte[] member, int offset, int length) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = listpack.find(member, offset, length, listpack.first(), 1);
            if (at != 0) {
                listpack.remove(at, 2);
                updateRoot(Encoding.SHORT_SORTED_SET, listpack.reference());
            }
            return at != 0;
        }
        ElementTable table = table();
        int record = table.find(member, offset, length);
        if (record == 0) {
            return false;
        }
        tree().find(orderOf(record)).remove();
        table.detach(record);
        memory.free(record);
        return true;
    }

    /// Visits one uniformly random member.
    public void random(RandomGenerator random, Visitor visitor) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = listpack.at(2 * random.nextInt(listpack.size() / 2));
            visitor.member(listpack.bytes(at), PackedScore.read(listpack, listpack.next(at)));
        } else {
            visit(table().random(random), visitor);
        }
    }

    private void visit(int record, Visitor visitor) {
        visitor.member(ElementRecord.element(memory, memory.at(record)), scoreOf(record));
    }

    // ---- Finding ranks, and visiting or removing ranges of members

    /// The number of members before a range bound.
    public long positionOf(RangeBound bound) {
        if (!isListpack()) {
            return switch (bound) {
                case RangeBound.AtEnd(boolean isLast) -> isLast ? size() : 0;
                case RangeBound.OfScore(double score, boolean isAfterEqual) -> {
                    long number = order(score);
                    yield tree().rank((other, _) -> other < number || (isAfterEqual && other == number));
                }
                case RangeBound.OfMember _ ->
                    tree().rank((_, record) -> bound.isAfter(0, ElementRecord.element(memory, memory.at(record))));
            };
        }
        Listpack listpack = listpack();
        long position = 0;
        for (int at = listpack.first(); at != 0; at = listpack.next(listpack.next(at))) {
            if (!bound.isAfter(PackedScore.read(listpack, listpack.next(at)), listpack.bytes(at))) {
                break;
            }
            position++;
        }
        return position;
    }

    /// Whether all members have the same score.
    public boolean hasOneScore() {
        double[] ends = new double[2];
        long size = size();
        forEach(0, Math.min(1, size), (_, score) -> ends[0] = score);
        forEachBackwards(size, Math.max(0, size - 1), (_, score) -> ends[1] = score);
        return ends[0] == ends[1];
    }

    /// Returns the member's rank, or -1 if it is absent.
    public long rank(byte[] member, int offset, int length) {
        if (!isListpack()) {
            int record = table().find(member, offset, length);
            return record == 0 ? -1 : tree().rank(orderOf(record));
        }
        Listpack listpack = listpack();
        long position = 0;
        int wanted = listpack.find(member, offset, length, listpack.first(), 1);
        for (int at = listpack.first(); at != wanted && at != 0; at = listpack.next(listpack.next(at))) {
            position++;
        }
        return wanted == 0 ? -1 : position;
    }

    /// Visits the members with ranks in `[from, to)`.
    public void forEach(long from, long to, Visitor visitor) {
        if (!isListpack()) {
            TreeCursor cursor = tree().at(from);
            for (long position = from; position < to; position++) {
                visit(cursor.record(), visitor);
                cursor.next();
            }
            return;
        }
        Listpack listpack = listpack();
        int at = from < to ? listpack.at((int) (2 * from)) : 0;
        for (long position = from; position < to; position++) {
            int scoreAt = listpack.next(at);
            visitor.member(listpack.bytes(at), PackedScore.read(listpack, scoreAt));
            at = listpack.next(scoreAt);
        }
    }

    /// Visits the members in descending order, from rank `from - 1` down to `to` inclusive.
    public void forEachBackwards(long from, long to, Visitor visitor) {
        if (!isListpack()) {
            TreeCursor cursor = tree().at(from);
            for (long position = from; position > to; position--) {
                cursor.previous();
                visit(cursor.record(), visitor);
            }
            return;
        }
        Listpack listpack = listpack();
        int scoreAt = from > to ? listpack.at((int) (2 * from - 1)) : 0;
        for (long position = from; position > to; position--) {
            int at = listpack.previous(scoreAt);
            visitor.member(listpack.bytes(at), PackedScore.read(listpack, scoreAt));
            scoreAt = listpack.previous(at);
        }
    }

    /// Removes the members with ranks in `[from, to)`.
    public void remove(long from, long to) {
        if (from >= to) {
            return;
        }
        if (isListpack()) {
            Listpack listpack = listpack();
            listpack.remove(listpack.at((int) (2 * from)), (int) (2 * (to - from)));
            updateRoot(Encoding.SHORT_SORTED_SET, listpack.reference());
            return;
        }
        ElementTable table = table();
        tree().removeRun(from, to, record -> {
            table.detach(record);
            memory.free(record);
        });
    }

    /// Performs one ZSCAN step. A member that exists throughout the scan is visited at least once.
    ///
    /// @return the next cursor, or 0 when the scan is complete
    public long scan(long cursor, Visitor visitor) {
        if (isListpack()) {
            forEach(0, size(), visitor);
            return 0;
        }
        return table().scan(cursor, record -> visit(record, visitor));
    }

    // ---- Copying, measuring, freeing and defragmenting the sorted set

    @Override
    public SortedSetValue copy() {
        if (isListpack()) {
            return new SortedSetValue(
                    parts, Encoding.SHORT_SORTED_SET, listpack().copy().reference(), Holder.DETACHED);
        }
        int tree = CountedBTree.create(memory, false);
        int root = createRoot(ElementTable.create(parts).root(), tree);
        SortedSetValue empty = new SortedSetValue(parts, Encoding.SORTED_SET, root, Holder.DETACHED);
        return fillOrDiscard(empty, copy -> copy.table().copyAll(table(), treeOf(memory, root()), tree));
    }

    @Override
    public long bytes(int samples) {
        // The tree uses about 20 bytes per member.
        return isListpack() ? memory.sizeOf(root()) : ROOT_SIZE + table().bytes(samples) + 20 * size();
    }

    @Override
    public boolean freeIncrementally() {
        if (isListpack()) {
            listpack().free();
            return true;
        }
        long treeAt = memory.at(root()) + TREE;
        if (memory.getInt(treeAt) != 0) {
            if (tree().freeIncrementally(STEP_SIZE * 8, _ -> {})) {
                memory.willWrite(treeAt, Integer.BYTES);
                memory.putInt(treeAt, 0);
            }
            return false;
        }
        if (!table().freeIncrementally(STEP_SIZE)) {
            return false;
        }
        memory.free(root());
        return true;
    }

    @Override
    public boolean isLarge() {
        return !isListpack();
    }

    @Override
    public long compact(long from) {
        if (isListpack()) {
            updateRoot(Encoding.SHORT_SORTED_SET, listpack().compact());
            return 0;
        }
        if (from >= IN_TREE) {
            long next = tree().compact(from - IN_TREE, STEP_SIZE, record -> record);
            return next == 0 ? 0 : IN_TREE + next;
        }
        if (from == 0) {
            compactRoots();
        }
        ElementTable table = table();
        CountedBTree tree = tree();
        long next = table.compact((int) from, STEP_SIZE, record -> {
            if (!memory.isSparse(record)) {
                return record;
            }
            TreeCursor entry = tree.find(orderOf(record));
            long number = entry.number();
            int moved = memory.move(record);
            entry.replace(number, moved, 1);
            return moved;
        });
        return next == 0 ? IN_TREE : next;
    }

    private void compactRoots() {
        int table = table().compactRoot();
        int tree = tree().compactRoot();
        if (memory.isSparse(root())) {
            updateRoot(Encoding.SORTED_SET, memory.move(root()));
        }
        memory.willWrite(memory.at(root()), ROOT_SIZE);
        memory.putInt(memory.at(root()), table);
        memory.putInt(memory.at(root()) + TREE, tree);
    }
}
