package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;
import java.util.function.IntUnaryOperator;

/// A path from the root of a [CountedBTree] to one entry in a leaf, with methods to insert, replace and remove there.
/// After a change, the path must be looked up again.
///
/// The tree's header, by byte offset:
/// ```
///     0: root node (int) | 4: height (int), 0 if the root is a leaf | 8: element count (long)
///     16: 1 if an entry can hold several elements (int)
/// ```
final class TreePath {
    static final int HEADER_SIZE = 24;
    static final int HEIGHT = 4;
    static final int WEIGHT = 8;
    static final int HAS_WEIGHTS = 16;

    /// The maximum tree height. With at least 8 entries per tree node, no tree that fits in memory reaches it.
    private static final int MAX_LEVELS = 16;

    private final Memory memory;
    private final NodeLayout leaves;
    private long header;

    /// The tree nodes on the path, root first, and the entry index chosen in each.
    private final long[] nodes = new long[MAX_LEVELS];

    private final int[] indexes = new int[MAX_LEVELS];

    /// A modification counter, by which a cursor detects that it must seek again.
    private int changes;

    TreePath(Memory memory, long header) {
        this.memory = memory;
        this.header = header;
        this.leaves = NodeLayout.ofLeaves(memory.getInt(header + HAS_WEIGHTS) != 0);
    }

    static int createNode(Memory memory) {
        int node = memory.allocate(NodeLayout.SIZE);
        memory.fill(memory.at(node), NodeLayout.SIZE, (byte) 0);
        return node;
    }

    void headerMoved(long to) {
        header = to;
    }

    /// Elements in the tree.
    long size() {
        return memory.getLong(header + WEIGHT);
    }

    int changes() {
        return changes;
    }

    NodeLayout leaves() {
        return leaves;
    }

    int height() {
        return memory.getInt(header + HEIGHT);
    }

    private NodeLayout layout(int level) {
        return level == height() ? leaves : NodeLayout.INNER;
    }

    private void setRoot(int node, int height) {
        memory.willWrite(header, HEADER_SIZE);
        memory.putInt(header, node);
        memory.putInt(header + HEIGHT, height);
    }

    // --- searching the tree ---

    /// Walks from the root to the leaf position where the target of `order` belongs. That position may be just past
    /// the leaf's last entry.
    void descend(SeekPredicate order) {
        int height = height();
        long node = memory.at(memory.getInt(header));
        for (int level = 0; level < height; level++) {
            // Descend into the last child that starts before the search target. The target is either in that child or
            // the first entry after it.
            nodes[level] = node;
            indexes[level] = Math.max(0, before(node, NodeLayout.INNER, order) - 1);
            node = memory.at(NodeLayout.INNER.child(memory, node, indexes[level]));
        }
        nodes[height] = node;
        indexes[height] = before(node, leaves, order);
    }

    private int before(long node, NodeLayout layout, SeekPredicate order) {
        int low = 0;
        int high = NodeLayout.entries(memory, node);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.isBefore(NodeLayout.number(memory, node, middle), layout.record(memory, node, middle))) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The number of elements in the tree before the current entry.
    long position() {
        long position = 0;
        for (int level = height(); level >= 0; level--) {
            position += layout(level).weightBefore(memory, nodes[level], indexes[level]);
        }
        return position;
    }

    /// Walks from the root to the entry that contains the element with index `position`, or to the end of the tree.
    /// An entry can be a listpack of several elements.
    ///
    /// @return the index of that entry's first element
    long seek(long position) {
        int height = height();
        long left = position;
        long node = memory.at(memory.getInt(header));
        for (int level = 0; level <= height; level++) {
            NodeLayout layout = layout(level);
            // Never skip an inner node's last child. A position beyond the end of the tree must still lead to the last
            // leaf.
            int last = NodeLayout.entries(memory, node) - (level == height ? 0 : 1);
            int index = 0;
            while (index < last) {
                int weight = layout.weight(memory, node, index);
                if (left < weight) {
                    break;
                }
                left -= weight;
                index++;
            }
            nodes[level] = node;
            indexes[level] = index;
            node = level == height ? 0 : memory.at(layout.child(memory, node, index));
        }
        return position - left;
    }

    /// Walks from the root to the position after the last entry.
    void seekEnd() {
        int height = height();
        nodes[0] = memory.at(memory.getInt(header));
        for (int level = 0; level < height; level++) {
            indexes[level] = NodeLayout.entries(memory, nodes[level]) - 1;
            nodes[level + 1] = memory.at(NodeLayout.INNER.child(memory, nodes[level], indexes[level]));
        }
        indexes[height] = NodeLayout.entries(memory, nodes[height]);
    }

    /// The leaf that the path leads to.
    long leaf() {
        return nodes[height()];
    }

    int index() {
        return indexes[height()];
    }

    int record() {
        return leaves.record(memory, leaf(), index());
    }

    /// The number of elements in the current tree entry. This is 1 unless the entry is a listpack.
    int weight() {
        return leaves.weight(memory, leaf(), index());
    }

    // --- adding ---

    /// Inserts an entry into the B+ tree, before the current one.
    void insert(long number, int record, int weight) {
        int height = height();
        addWeight(height, weight);
        if (indexes[height] == 0) {
            setFirst(height, number, record);
        }
        insert(height, number, record, 0, weight);
        changes++;
    }

    /// Updates the element counts after the tree node at `level` has gained `weight` elements: in each of its
    /// ancestors, and in the tree's total.
    void addWeight(int level, long weight) {
        for (int above = 0; above < level; above++) {
            memory.willWrite(nodes[above], NodeLayout.SIZE);
            long before = NodeLayout.INNER.weight(memory, nodes[above], indexes[above]);
            NodeLayout.INNER.weight(memory, nodes[above], indexes[above], before + weight);
        }
        memory.willWrite(header, HEADER_SIZE);
        memory.putLong(header + WEIGHT, size() + weight);
    }

    /// Updates the ancestors after the first entry of the tree node at `level` has changed. Inner nodes store the
    /// first entry of each subtree as its search key.
    private void setFirst(int level, long number, int record) {
        for (int above = level - 1; above >= 0; above--) {
            memory.willWrite(nodes[above], NodeLayout.SIZE);
            NodeLayout.INNER.entry(memory, nodes[above], indexes[above], number, record);
            if (indexes[above] > 0) {
                return;
            }
        }
    }

    private void insert(int level, long number, int record, int child, long weight) {
        NodeLayout layout = layout(level);
        long node = nodes[level];
        int index = indexes[level];
        int entries = NodeLayout.entries(memory, node);
        memory.willWrite(node, NodeLayout.SIZE);
        if (entries < layout.max) {
            put(layout, node, index, number, record, child, weight);
            return;
        }
        // A full node is normally split in half. When appending, split off only its last entry, so that sequential
        // inserts leave nearly full nodes.
        boolean isAtEnd = index == entries && (layout == NodeLayout.INNER || NodeLayout.next(memory, node) == 0);
        int kept = isAtEnd ? entries - 1 : entries / 2;
        int right = createNode(memory);
        long rightNode = memory.at(right);
        layout.move(memory, node, kept, rightNode, 0, entries - kept);
        NodeLayout.entries(memory, rightNode, entries - kept);
        NodeLayout.entries(memory, node, kept);
        if (layout != NodeLayout.INNER) {
            NodeLayout.link(memory, right, NodeLayout.next(memory, node));
            NodeLayout.link(memory, memory.reference(node), right);
        }
        if (index > kept) {
            put(layout, rightNode, index - kept, number, record, child, weight);
        } else {
            put(layout, node, index, number, record, child, weight);
        }
        addToParent(level, layout, node, right);
    }

    private void put(NodeLayout layout, long node, int index, long number, int record, int child, long weight) {
        int entries = NodeLayout.entries(memory, node);
        layout.move(memory, node, index, node, index + 1, entries - index);
        NodeLayout.entries(memory, node, entries + 1);
        layout.entry(memory, node, index, number, record);
        layout.weight(memory, node, index, weight);
        if (layout == NodeLayout.INNER) {
            layout.child(memory, node, index, child);
        }
    }

    private void addToParent(int level, NodeLayout layout, long left, int right) {
        long rightNode = memory.at(right);
        long rightWeight = layout.weightOf(memory, rightNode);
        long number = NodeLayout.number(memory, rightNode, 0);
        int record = layout.record(memory, rightNode, 0);
        if (level > 0) {
            long parent = nodes[level - 1];
            int index = indexes[level - 1];
            memory.willWrite(parent, NodeLayout.SIZE);
            long both = NodeLayout.INNER.weight(memory, parent, index);
            NodeLayout.INNER.weight(memory, parent, index, both - rightWeight);
            indexes[level - 1]++;
            insert(level - 1, number, record, right, rightWeight);
            return;
        }
        int top = createNode(memory);
        long node = memory.at(top);
        put(
                NodeLayout.INNER,
                node,
                0,
                NodeLayout.number(memory, left, 0),
                layout.record(memory, left, 0),
                memory.reference(left),
                layout.weightOf(memory, left));
        put(NodeLayout.INNER, node, 1, number, record, right, rightWeight);
        setRoot(top, height() + 1);
    }

    // --- changing and removing ---

    /// Overwrites the current entry's sort key (`number`), data reference (`record`) and element count (`weight`).
    /// The caller must ensure that the tree stays sorted.
    void replace(long number, int record, int weight) {
        int height = height();
        long leaf = nodes[height];
        int index = indexes[height];
        int before = leaves.weight(memory, leaf, index);
        memory.willWrite(leaf, NodeLayout.SIZE);
        leaves.entry(memory, leaf, index, number, record);
        if (before != weight) {
            leaves.weight(memory, leaf, index, weight);
            addWeight(height, (long) weight - before);
        }
        if (index == 0) {
            setFirst(height, number, record);
        }
        changes++;
    }

    /// Removes the current entry from the B+ tree.
    void remove() {
        int height = height();
        addWeight(height, -leaves.weight(memory, nodes[height], indexes[height]));
        remove(height);
        changes++;
    }

    private void remove(int level) {
        NodeLayout layout = layout(level);
        long node = nodes[level];
        int index = indexes[level];
        int left = NodeLayout.entries(memory, node) - 1;
        memory.willWrite(node, NodeLayout.SIZE);
        layout.move(memory, node, index + 1, node, index, left - index);
        NodeLayout.entries(memory, node, left);
        if (index == 0 && left > 0) {
            setFirst(level, NodeLayout.number(memory, node, 0), layout.record(memory, node, 0));
        }
        if (level > 0 && left < layout.min()) {
            int here = indexes[level - 1];
            boolean hasNext = here + 1 < NodeLayout.entries(memory, nodes[level - 1]);
            int pair = hasNext ? here : here - 1;
            if (join(layout, nodes[level - 1], pair)) {
                indexes[level - 1] = pair + 1;
                remove(level - 1);
            }
        } else if (level == 0 && layout == NodeLayout.INNER && left == 1) {
            setRoot(layout.child(memory, node, 0), height() - 1);
            memory.free(memory.reference(node));
        }
    }

    /// Merges two sibling B+ tree nodes. If the result would be too full, shares their entries evenly instead.
    /// Either way, no empty node remains below the root.
    ///
    /// @return whether the right node was freed; the caller must then remove it from the parent
    private boolean join(NodeLayout layout, long parent, int index) {
        int rightReference = NodeLayout.INNER.child(memory, parent, index + 1);
        long left = memory.at(NodeLayout.INNER.child(memory, parent, index));
        long right = memory.at(rightReference);
        int inLeft = NodeLayout.entries(memory, left);
        int inRight = NodeLayout.entries(memory, right);
        int both = inLeft + inRight;
        int wanted = both <= layout.max * 3 / 4 ? both : both / 2;
        memory.willWrite(left, NodeLayout.SIZE);
        memory.willWrite(right, NodeLayout.SIZE);
        memory.willWrite(parent, NodeLayout.SIZE);
        if (inLeft < wanted) {
            int moved = wanted - inLeft;
            layout.move(memory, right, 0, left, inLeft, moved);
            layout.move(memory, right, moved, right, 0, inRight - moved);
        } else {
            int moved = inLeft - wanted;
            layout.move(memory, right, 0, right, moved, inRight);
            layout.move(memory, left, wanted, right, 0, moved);
        }
        NodeLayout.entries(memory, left, wanted);
        NodeLayout.entries(memory, right, both - wanted);
        NodeLayout.INNER.weight(memory, parent, index, layout.weightOf(memory, left));
        if (wanted == both) {
            if (layout != NodeLayout.INNER) {
                NodeLayout.link(memory, memory.reference(left), NodeLayout.next(memory, right));
            }
            memory.free(rightReference);
            return true;
        }
        NodeLayout.INNER.weight(memory, parent, index + 1, layout.weightOf(memory, right));
        NodeLayout.INNER.entry(
                memory, parent, index + 1, NodeLayout.number(memory, right, 0), layout.record(memory, right, 0));
        return false;
    }

    // --- defragmentation ---

    /// Defragments the data, such as listpacks, that the current B+ tree leaf points to.
    ///
    /// @return the number of elements from the current entry to the end of the leaf
    long compactRecords(IntUnaryOperator move) {
        int height = height();
        long leaf = nodes[height];
        long passed = leaves.weightOf(memory, leaf) - leaves.weightBefore(memory, leaf, indexes[height]);
        for (int index = 0; index < NodeLayout.entries(memory, leaf); index++) {
            int record = leaves.record(memory, leaf, index);
            int moved = move.applyAsInt(record);
            if (moved != record) {
                indexes[height] = index;
                replace(NodeLayout.number(memory, leaf, index), moved, leaves.weight(memory, leaf, index));
            }
        }
        return passed;
    }

    /// Defragments the B+ tree nodes from the root down to the current leaf.
    void compact() {
        int height = height();
        for (int level = 0; level <= height; level++) {
            int node = memory.reference(nodes[level]);
            if (!memory.isSparse(node)) {
                continue;
            }
            int moved = memory.move(node);
            nodes[level] = memory.at(moved);
            if (level == height) {
                NodeLayout.link(memory, NodeLayout.before(memory, nodes[level]), moved);
                NodeLayout.link(memory, moved, NodeLayout.next(memory, nodes[level]));
            }
            if (level == 0) {
                setRoot(moved, height);
            } else {
                memory.willWrite(nodes[level - 1], NodeLayout.SIZE);
                NodeLayout.INNER.child(memory, nodes[level - 1], indexes[level - 1], moved);
            }
            changes++;
        }
    }
}
