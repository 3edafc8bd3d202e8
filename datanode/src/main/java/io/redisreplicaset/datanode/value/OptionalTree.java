package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Order;
import io.redisreplicaset.datanode.structure.Tree;
import io.redisreplicaset.datanode.structure.TreeCursor;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// A tree to which some record leads, and that takes memory only while it has entries.
final class OptionalTree {
    /// What a record takes of the tree: a number and a reference, in leaves that are not all full.
    static final int BYTES_AN_ENTRY = 16;

    /// What a tree takes beside that.
    private static final int LEAST_BYTES = 536;

    private final Memory memory;

    /// Where the tree's reference is noted; 0 while there is none.
    private final long slot;

    /// Made when it is needed: the usual questions need none.
    private @Nullable Tree tree;

    OptionalTree(Memory memory, long slot) {
        this.memory = memory;
        this.slot = slot;
    }

    private int root() {
        return memory.getInt(slot);
    }

    private @Nullable Tree tree() {
        if (tree == null && root() != 0) {
            tree = new Tree(memory, root());
        }
        return tree;
    }

    private void note(int root) {
        memory.willWrite(slot, Integer.BYTES);
        memory.putInt(slot, root);
        tree = null;
    }

    long size() {
        return root() == 0 ? 0 : Tree.size(memory, root());
    }

    /// What it takes at least.
    long bytes() {
        return root() == 0 ? 0 : LEAST_BYTES;
    }

    /// A cursor at the place of an order; null where there is no entry at all.
    @Nullable
    TreeCursor cursor(Order order) {
        Tree present = tree();
        return present == null ? null : present.find(order);
    }

    /// The record after the place of an order, 0 where there is none.
    int behind(Order order) {
        TreeCursor cursor = cursor(order);
        return cursor == null || cursor.isAtEnd() ? 0 : cursor.record();
    }

    /// The record before the place of an order, 0 where there is none.
    int before(Order order) {
        TreeCursor cursor = cursor(order);
        return cursor != null && cursor.previous() ? cursor.record() : 0;
    }

    int first() {
        return size() == 0 ? 0 : at(0);
    }

    int last() {
        return size() == 0 ? 0 : Tree.lastRecord(memory, root());
    }

    /// The record at a position, which must be there.
    int at(long position) {
        return Objects.requireNonNull(tree()).at(position).record();
    }

    /// Moves the record after the place of an order, of which others know.
    ///
    /// @return where it is now
    int move(Order order, int record) {
        TreeCursor cursor = Objects.requireNonNull(cursor(order));
        long number = cursor.number();
        int moved = memory.move(record);
        cursor.replace(number, moved, 1);
        return moved;
    }

    void add(Order order, long number, int record) {
        if (root() == 0) {
            note(Tree.create(memory, false));
        }
        Objects.requireNonNull(tree()).add(order, number, record, 1);
    }

    /// Removes the entry after the place of an order. Its record is the caller's.
    void remove(Order order) {
        Objects.requireNonNull(tree()).remove(order);
        if (size() == 0) {
            dismantle(1, _ -> {});
        }
    }

    void removeFirst() {
        remove((_, _) -> false);
    }

    /// Takes it apart in slices.
    ///
    /// @param free gets each record, which is the caller's then
    /// @return whether it is gone
    boolean dismantle(int mostEntries, IntConsumer free) {
        Tree present = tree();
        if (present != null && !present.dismantle(mostEntries, free)) {
            return false;
        }
        if (present != null) {
            note(0);
        }
        return true;
    }

    /// Moves a part of it, and lets its records be moved.
    ///
    /// @param from the position to begin with: 0, then what the last call returned
    /// @return the position to go on with, 0 when all is done
    long compact(long from, int mostLeaves, IntUnaryOperator move) {
        Tree present = tree();
        if (present == null) {
            return 0;
        }
        if (from == 0) {
            int before = present.root();
            int now = present.compactRoot();
            if (now != before) {
                note(now);
            }
        }
        Tree moved = tree();
        return moved == null ? 0 : moved.compact(from, mostLeaves, move);
    }
}
