package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/// A counted B+ tree: entries in a row, found by their order or by their position, each in a time that grows with
/// the logarithm of the row.
///
/// An entry is a number and a record. A sorted set orders its members by score and bytes ([Order]); a list has none
/// and works with positions alone; a stream takes the first id of each of its packed rows as the number. An entry
/// may have a *weight*: how many elements its record holds, where that is a [Packed] row. Positions count elements.
///
/// All changes go through [TreeCursor], or [TreeEnd].
public final class Tree {
    private final Memory memory;
    private final TreePath path;
    private int root;

    /// @param root what [#create] returned
    public Tree(Memory memory, int root) {
        this.memory = memory;
        this.root = root;
        this.path = new TreePath(memory, memory.at(root));
    }

    /// Goes through a tree that does not change meanwhile, from its first entry on, now or in a snapshot.
    public static TreeWalk walk(DataReader data, int root) {
        long header = data.at(root);
        long node = data.at(data.getInt(header));
        for (int level = data.getInt(header + TreePath.HEIGHT); level > 0; level--) {
            node = data.at(NodeLayout.INNER.child(data, node, 0));
        }
        NodeLayout leaves = NodeLayout.ofLeaves(data.getInt(header + TreePath.HAS_WEIGHTS) != 0);
        return new TreeWalk(data, leaves, node, data.getLong(header + TreePath.WEIGHT));
    }

    /// Elements in a tree, for whoever wants to know nothing else of it.
    public static long size(DataReader data, int root) {
        return data.getLong(data.at(root) + TreePath.WEIGHT);
    }

    /// The last record of a tree that has entries without weights, for whoever wants nothing else of it.
    public static int lastRecord(DataReader data, int root) {
        long header = data.at(root);
        int piece = data.getInt(header);
        for (int level = data.getInt(header + TreePath.HEIGHT); level >= 0; level--) {
            piece = lastOf(data, piece, level);
        }
        return piece;
    }

    /// The last child of a node, or the last record of a leaf.
    private static int lastOf(DataReader data, int reference, int level) {
        long node = data.at(reference);
        int last = NodeLayout.entries(data, node) - 1;
        return level == 0 ? NodeLayout.LEAF.record(data, node, last) : NodeLayout.INNER.child(data, node, last);
    }

    /// Fetches the last records of some trees into the processor's cache, a level of all of them at a time.
    ///
    /// @param pieces the trees, which have entries without weights; afterwards their last records
    public static void fetchLast(DataReader data, int[] pieces, int count) {
        data.touch(pieces, 0, count);
        int[] heights = new int[count];
        int highest = 0;
        for (int i = 0; i < count; i++) {
            heights[i] = data.getInt(data.at(pieces[i]) + TreePath.HEIGHT);
            highest = Math.max(highest, heights[i]);
            pieces[i] = data.getInt(data.at(pieces[i]));
        }
        for (int level = highest; level >= 0; level--) {
            data.touch(pieces, 0, count);
            for (int i = 0; i < count; i++) {
                if (heights[i] >= level) {
                    pieces[i] = lastOf(data, pieces[i], level);
                }
            }
        }
        data.touch(pieces, 0, count);
    }

    /// Makes an empty tree.
    ///
    /// @param hasWeights whether entries hold more than one element each
    /// @return its reference
    public static int create(Memory memory, boolean hasWeights) {
        int root = memory.allocate(TreePath.HEADER_SIZE);
        long header = memory.at(root);
        memory.fill(header, TreePath.HEADER_SIZE, (byte) 0);
        memory.putInt(header, TreePath.createNode(memory));
        memory.putInt(header + TreePath.HAS_WEIGHTS, hasWeights ? 1 : 0);
        return root;
    }

    public int root() {
        return root;
    }

    /// Elements in the tree: its entries, where they have no weights.
    public long size() {
        return path.size();
    }

    // --- finding ---

    /// The first entry that an order does not place before, or the end.
    public TreeCursor find(Order order) {
        path.descend(order);
        return new TreeCursor(path, memory, path.position());
    }

    /// The entry that holds the element at a position, or the end.
    public TreeCursor at(long position) {
        return new TreeCursor(path, memory, position);
    }

    /// Elements before the place of an order.
    public long rank(Order order) {
        path.descend(order);
        return path.position();
    }

    // --- adding ---

    /// Adds an entry where an order places it.
    public void add(Order order, long number, int record, int weight) {
        path.descend(order);
        path.insert(number, record, weight);
    }

    /// Removes the entry after the place of an order, which must be there. Its record is the caller's.
    public void remove(Order order) {
        path.descend(order);
        if (path.place() == NodeLayout.entries(memory, path.leaf())) {
            path.seek(path.position()); // it is the first one of the next leaf
        }
        path.remove();
    }

    // --- many at once ---

    /// Removes the entries whose elements all lie between two positions.
    ///
    /// @param free gets each record, which is the caller's then
    /// @return how many elements they held
    public long removeRun(long from, long to, IntConsumer free) {
        long position = path.seek(from);
        if (position < from) {
            position += path.weight(); // this entry begins before
        }
        long end = Math.min(to, size());
        long removed = 0;
        while (position + removed < end) {
            path.seek(position);
            int weight = path.weight();
            if (position + removed + weight > end) {
                break;
            }
            free.accept(path.record());
            path.remove();
            removed += weight;
        }
        return removed;
    }

    /// Takes the tree apart in slices. Nothing else may be done with it any more.
    ///
    /// @param free gets each record, which is the caller's then
    /// @return whether it is gone
    public boolean dismantle(int mostEntries, IntConsumer free) {
        for (int i = 0; i < mostEntries && size() > 0; i++) {
            path.seek(size() - 1);
            free.accept(path.record());
            path.remove();
        }
        if (size() > 0) {
            return false;
        }
        memory.free(memory.getInt(memory.at(root)));
        memory.free(root);
        return true;
    }

    /// Moves the tree's own pieces out of sparse parts of the memory, and lets its records be moved.
    ///
    /// @param from the position to begin with: 0, then what the last call returned
    /// @param move from a record to where it is now, which may be the same
    /// @return the position to go on with, 0 when all were visited
    public long compact(long from, int mostLeaves, IntUnaryOperator move) {
        long position = from;
        for (int i = 0; i < mostLeaves; i++) {
            position = path.seek(Math.min(position, size()));
            path.compact();
            position += path.compactRecords(move);
            if (position >= size()) {
                return 0;
            }
        }
        return position;
    }

    /// Moves the header out of a sparse part of the memory.
    ///
    /// @return the reference of the tree, which its holder has to note
    public int compactRoot() {
        if (memory.isSparse(root)) {
            root = memory.move(root);
            path.headerMoved(memory.at(root));
        }
        return root;
    }
}
