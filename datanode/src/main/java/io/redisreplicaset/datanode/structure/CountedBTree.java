package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/// A B+ tree with O(log n) lookup by sort order or by position. It stores large sorted sets, lists and streams.
///
/// Each entry has a 64-bit number and a *record*, a reference to its data:
/// - A sorted set orders its entries by score, then by member ([SeekPredicate]).
/// - A list uses only positions.
/// - A stream's number is the first id of each stream node.
///
/// If the data is a [Listpack], the entry may have a *weight*: the listpack's element count. Positions then count
/// elements, not entries.
///
/// All changes go through [TreeCursor] or [TreeEnd].
public final class CountedBTree {
    private final Memory memory;
    private final TreePath path;
    private int root;

    /// @param root the reference returned by [#create]
    public CountedBTree(Memory memory, int root) {
        this.memory = memory;
        this.root = root;
        this.path = new TreePath(memory, memory.at(root));
    }

    /// Iterates over a B+ tree from its first entry. The tree must not change meanwhile. `data` can be live memory
    /// or a snapshot.
    public static TreeIterator iterator(DataReader data, int root) {
        long header = data.at(root);
        long node = data.at(data.getInt(header));
        for (int level = data.getInt(header + TreePath.HEIGHT); level > 0; level--) {
            node = data.at(NodeLayout.INNER.child(data, node, 0));
        }
        NodeLayout leaves = NodeLayout.ofLeaves(data.getInt(header + TreePath.HAS_WEIGHTS) != 0);
        return new TreeIterator(data, leaves, node, data.getLong(header + TreePath.WEIGHT));
    }

    /// Returns the number of elements in the tree at `root`, without allocating a `CountedBTree` object.
    public static long size(DataReader data, int root) {
        return data.getLong(data.at(root) + TreePath.WEIGHT);
    }

    /// Returns a reference to the tree's last element, without allocating a `CountedBTree` object. The tree must be
    /// non-empty and have one element per entry, as in a sorted set.
    public static int lastRecord(DataReader data, int root) {
        long header = data.at(root);
        int piece = data.getInt(header);
        for (int level = data.getInt(header + TreePath.HEIGHT); level >= 0; level--) {
            piece = lastOf(data, piece, level);
        }
        return piece;
    }

    /// Returns the last child of an inner B+ tree node. For a leaf (`level` 0), returns the reference to its last
    /// element.
    private static int lastOf(DataReader data, int reference, int level) {
        long node = data.at(reference);
        int last = NodeLayout.entries(data, node) - 1;
        return level == 0 ? NodeLayout.LEAF.record(data, node, last) : NodeLayout.INNER.child(data, node, last);
    }

    /// Loads the last element of each of several B+ trees into the CPU cache. All trees are descended together, one
    /// level at a time. Each must be non-empty and have one element per entry.
    ///
    /// @param references the trees; each is overwritten with a reference to its last element
    public static void prefetchLast(DataReader data, int[] references, int count) {
        data.prefetch(references, 0, count);
        int[] heights = new int[count];
        int highest = 0;
        for (int i = 0; i < count; i++) {
            heights[i] = data.getInt(data.at(references[i]) + TreePath.HEIGHT);
            highest = Math.max(highest, heights[i]);
            references[i] = data.getInt(data.at(references[i]));
        }
        for (int level = highest; level >= 0; level--) {
            data.prefetch(references, 0, count);
            for (int i = 0; i < count; i++) {
                if (heights[i] >= level) {
                    references[i] = lastOf(data, references[i], level);
                }
            }
        }
        data.prefetch(references, 0, count);
    }

    /// Creates an empty tree.
    ///
    /// @param hasWeights whether an entry can hold several elements, as a listpack does
    /// @return the tree's off-heap reference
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

    /// The number of elements in the tree. If entries are listpacks with element counts, each element in them counts.
    public long size() {
        return path.size();
    }

    // --- finding ---

    /// Returns a cursor at the first entry that does not sort before the target of `order`. If there is none, the
    /// cursor is at the end.
    public TreeCursor find(SeekPredicate order) {
        path.descend(order);
        return new TreeCursor(path, memory, path.position());
    }

    /// Returns a cursor at the entry that contains the element with this index. If the index is too large, the
    /// cursor is at the end.
    public TreeCursor at(long position) {
        return new TreeCursor(path, memory, position);
    }

    /// Returns the number of elements that sort before the target of `order`, as for ZRANK.
    public long rank(SeekPredicate order) {
        path.descend(order);
        return path.position();
    }

    // --- adding ---

    /// Inserts an entry in sort order. `order` tells which existing entries come before it.
    public void add(SeekPredicate order, long number, int record, int weight) {
        path.descend(order);
        path.insert(number, record, weight);
    }

    /// Removes the entry that `order` searches for, which must exist. The caller must free the data that the entry
    /// pointed to.
    public void remove(SeekPredicate order) {
        path.descend(order);
        if (path.index() == NodeLayout.entries(memory, path.leaf())) {
            path.seek(path.position()); // past the end of this leaf, so move to the next leaf
        }
        path.remove();
    }

    // --- bulk operations ---

    /// Removes the entries whose elements all lie in the index range `[from, to)`. A listpack that is only partly
    /// in the range stays.
    ///
    /// @param free takes ownership of each removed entry's data
    /// @return the number of elements removed
    public long removeRun(long from, long to, IntConsumer free) {
        long position = path.seek(from);
        if (position < from) {
            position += path.weight(); // skip an entry that starts before the range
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

    /// Frees the tree incrementally. No other operation is allowed once this has started.
    ///
    /// @param free receives and takes ownership of each record
    /// @return whether the tree is completely freed
    public boolean freeIncrementally(int maxEntries, IntConsumer free) {
        for (int i = 0; i < maxEntries && size() > 0; i++) {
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

    /// Runs one step of defragmenting the tree's nodes and the data that they point to.
    ///
    /// @param from the position to start at: 0, or the result of the previous call
    /// @param move moves an entry's data if needed, and returns its current reference
    /// @return the position to continue from, or 0 when done
    public long compact(long from, int maxLeaves, IntUnaryOperator move) {
        long position = from;
        for (int i = 0; i < maxLeaves; i++) {
            position = path.seek(Math.min(position, size()));
            path.compact();
            position += path.compactRecords(move);
            if (position >= size()) {
                return 0;
            }
        }
        return position;
    }

    /// Defragments the tree's header.
    ///
    /// @return the tree's possibly changed reference, which the caller must store
    public int compactRoot() {
        if (memory.isSparse(root)) {
            root = memory.move(root);
            path.headerMoved(memory.at(root));
        }
        return root;
    }
}
