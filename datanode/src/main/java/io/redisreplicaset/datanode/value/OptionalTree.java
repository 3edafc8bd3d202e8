package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.SeekPredicate;
import io.redisreplicaset.datanode.structure.TreeCursor;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// An off-heap B+ tree that uses no memory while it is empty. It holds, for example, a stream consumer's pending
/// entries. The containing structure stores a reference to the tree, which is 0 while it is empty.
final class OptionalTree {
    /// The average bytes that one entry takes in the tree: its sort key, its data reference, and a share of the
    /// unused space in the leaves.
    static final int BYTES_PER_ENTRY = 16;

    /// The fixed overhead of a non-empty tree: its header and one node.
    private static final int MIN_BYTES = 536;

    private final Memory memory;

    /// The off-heap address of the pointer to this tree. The pointer is 0 while the tree is empty.
    private final long slot;

    /// The heap object for accessing the off-heap tree. Created lazily, because the most common lookups read the
    /// memory directly.
    private @Nullable CountedBTree tree;

    OptionalTree(Memory memory, long slot) {
        this.memory = memory;
        this.slot = slot;
    }

    private int root() {
        return memory.getInt(slot);
    }

    private @Nullable CountedBTree tree() {
        if (tree == null && root() != 0) {
            tree = new CountedBTree(memory, root());
        }
        return tree;
    }

    private void setRoot(int root) {
        memory.willWrite(slot, Integer.BYTES);
        memory.putInt(slot, root);
        tree = null;
    }

    long size() {
        return root() == 0 ? 0 : CountedBTree.size(memory, root());
    }

    /// The tree's fixed memory overhead; 0 if it is empty.
    long bytes() {
        return root() == 0 ? 0 : MIN_BYTES;
    }

    /// Skips the entries for which `order` is true, and returns a cursor at the next position, which may be the
    /// end. Returns null if the tree is empty.
    @Nullable
    TreeCursor cursor(SeekPredicate order) {
        CountedBTree present = tree();
        return present == null ? null : present.find(order);
    }

    /// Skips the entries for which `order` is true, and returns the off-heap reference of the next one, or 0 if
    /// there is none.
    int firstAfter(SeekPredicate order) {
        TreeCursor cursor = cursor(order);
        return cursor == null || cursor.isAtEnd() ? 0 : cursor.record();
    }

    /// Returns the off-heap reference of the last entry before the position that `order` searches for, or 0 if
    /// there is none.
    int before(SeekPredicate order) {
        TreeCursor cursor = cursor(order);
        return cursor != null && cursor.previous() ? cursor.record() : 0;
    }

    int first() {
        return size() == 0 ? 0 : at(0);
    }

    int last() {
        return size() == 0 ? 0 : CountedBTree.lastRecord(memory, root());
    }

    /// Returns the record at `position`, which must be in range.
    int at(long position) {
        return Objects.requireNonNull(tree()).at(position).record();
    }

    /// Moves one entry's data to a new allocation, to defragment memory. `order` is the search predicate that finds
    /// the entry. Only this tree's pointer to the data is updated; the caller must update any others.
    ///
    /// @return the data's new off-heap reference
    int move(SeekPredicate order, int record) {
        TreeCursor cursor = Objects.requireNonNull(cursor(order));
        long number = cursor.number();
        int moved = memory.move(record);
        cursor.replace(number, moved, 1);
        return moved;
    }

    void add(SeekPredicate order, long number, int record) {
        if (root() == 0) {
            setRoot(CountedBTree.create(memory, false));
        }
        Objects.requireNonNull(tree()).add(order, number, record, 1);
    }

    /// Fills this empty tree in bulk.
    ///
    /// @param filler receives the reference of a new [CountedBTree]
    void fill(IntConsumer filler) {
        setRoot(CountedBTree.create(memory, false));
        try {
            filler.accept(root());
        } finally {
            freeIfEmpty();
        }
    }

    /// Iterates over the entries. The tree must not be empty.
    TreeIterator iterator() {
        return CountedBTree.iterator(memory, root());
    }

    /// Removes the entry that `order` searches for: the first one for which it is false. The caller is responsible
    /// for freeing the entry's data.
    void remove(SeekPredicate order) {
        Objects.requireNonNull(tree()).remove(order);
        freeIfEmpty();
    }

    private void freeIfEmpty() {
        if (size() == 0) {
            freeIncrementally(1, _ -> {});
        }
    }

    void removeFirst() {
        remove((_, _) -> false);
    }

    /// Frees the tree incrementally.
    ///
    /// @param free receives and takes ownership of each record
    /// @return whether the tree is completely freed
    boolean freeIncrementally(int maxEntries, IntConsumer free) {
        CountedBTree present = tree();
        if (present != null && !present.freeIncrementally(maxEntries, free)) {
            return false;
        }
        if (present != null) {
            setRoot(0);
        }
        return true;
    }

    /// Defragments the next part of the tree, including the data that its entries point to.
    ///
    /// @param from 0 on the first call, then the result of the previous call
    /// @return the position to continue from, or 0 when done
    long compact(long from, int maxLeaves, IntUnaryOperator move) {
        CountedBTree present = tree();
        if (present == null) {
            return 0;
        }
        if (from == 0) {
            int before = present.root();
            int now = present.compactRoot();
            if (now != before) {
                setRoot(now);
            }
        }
        CountedBTree moved = tree();
        return moved == null ? 0 : moved.compact(from, maxLeaves, move);
    }
}
