package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.SeekPredicate;
import io.redisreplicaset.datanode.structure.TreeCursor;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// An off-heap B+ tree that is allocated only while it has entries, such as a consumer's pending entries list. Its
/// owner stores the tree's reference, or 0.
final class OptionalTree {
    /// The tree's average memory per entry: a number and a reference, allowing for partly filled leaves.
    static final int BYTES_PER_ENTRY = 16;

    /// The fixed overhead of a non-empty tree: its header and one node.
    private static final int MIN_BYTES = 536;

    private final Memory memory;

    /// The address that stores the tree's reference. That reference is 0 while the tree is empty.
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

    /// Returns a cursor at the first entry for which the predicate is false, or at the end; null if the tree is empty.
    @Nullable
    TreeCursor cursor(SeekPredicate order) {
        CountedBTree present = tree();
        return present == null ? null : present.find(order);
    }

    /// Returns the first record for which the predicate is false, or 0 if there is none.
    int firstAfter(SeekPredicate order) {
        TreeCursor cursor = cursor(order);
        return cursor == null || cursor.isAtEnd() ? 0 : cursor.record();
    }

    /// Returns the last record for which the predicate is true, or 0 if there is none.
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

    /// Moves an entry's data to a new allocation, for defragmentation, and updates this tree. `order` locates the
    /// entry. The caller must update any other references to it.
    ///
    /// @return the new reference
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

    /// Removes the first entry for which the predicate is false. The caller takes ownership of its record.
    void remove(SeekPredicate order) {
        Objects.requireNonNull(tree()).remove(order);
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

    /// Performs one defragmentation step on the tree and its records.
    ///
    /// @param from the first position: 0, then the result of the previous call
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
