package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;

/// The memory layout of a [CountedBTree] node: 512 bytes, or eight CPU cache lines. Numbers are byte offsets.
///
/// ```
///     0: entry count | 4: next leaf | 8: previous leaf | 16: a sort key per entry | a data reference per entry
///     inner nodes add: the children, and each subtree's element count
///     leaves with several elements per entry add: each entry's element count
/// ```
///
/// An inner node stores a copy of each subtree's first entry, as the search key.
enum NodeLayout {
    LEAF(41, false, false),
    WEIGHTED_LEAF(31, false, true),
    INNER(24, true, true);

    static final int SIZE = 512;

    private static final int NEXT = 4;
    private static final int BEFORE = 8;
    private static final int NUMBERS = 16;

    /// The maximum number of entries in a tree node.
    final int max;

    private final int records;
    private final int children;
    private final int weights;
    private final int end;

    NodeLayout(int max, boolean hasChildren, boolean hasWeights) {
        int column = max * Integer.BYTES;
        this.max = max;
        this.records = NUMBERS + max * Long.BYTES;
        this.children = hasChildren ? records + column : 0;
        this.weights = hasWeights ? Math.max(records, children) + column : 0;
        this.end = Math.max(records, weights) + column;
    }

    static NodeLayout ofLeaves(boolean hasWeights) {
        return hasWeights ? WEIGHTED_LEAF : LEAF;
    }

    /// A tree node with fewer entries than this is merged or rebalanced with a sibling.
    int min() {
        return max / 3;
    }

    static int entries(DataReader data, long node) {
        return data.getInt(node);
    }

    static void entries(Memory memory, long node, int entries) {
        memory.putInt(node, entries);
    }

    static int next(DataReader data, long leaf) {
        return data.getInt(leaf + NEXT);
    }

    static int before(DataReader data, long leaf) {
        return data.getInt(leaf + BEFORE);
    }

    /// Links two leaves as siblings. Either may be 0, meaning no leaf.
    static void link(Memory memory, int left, int right) {
        if (left != 0) {
            memory.willWrite(memory.at(left) + NEXT, Integer.BYTES);
            memory.putInt(memory.at(left) + NEXT, right);
        }
        if (right != 0) {
            memory.willWrite(memory.at(right) + BEFORE, Integer.BYTES);
            memory.putInt(memory.at(right) + BEFORE, left);
        }
    }

    static long number(DataReader data, long node, int index) {
        return data.getLong(node + NUMBERS + (long) index * Long.BYTES);
    }

    int record(DataReader data, long node, int index) {
        return data.getInt(node + records + (long) index * Integer.BYTES);
    }

    int child(DataReader data, long node, int index) {
        return data.getInt(node + children + (long) index * Integer.BYTES);
    }

    int weight(DataReader data, long node, int index) {
        return weights == 0 ? 1 : data.getInt(node + weights + (long) index * Integer.BYTES);
    }

    /// Returns the number of elements stored under the first `index` entries of a B+ tree node.
    long weightBefore(DataReader data, long node, int index) {
        if (weights == 0) {
            return index;
        }
        long weight = 0;
        for (int i = 0; i < index; i++) {
            weight += weight(data, node, i);
        }
        return weight;
    }

    long weightOf(DataReader data, long node) {
        return weightBefore(data, node, entries(data, node));
    }

    // The methods below modify a tree node. Call `willWrite` on the whole node first, so that a running snapshot keeps
    // the old contents.

    void entry(Memory memory, long node, int index, long number, int record) {
        memory.putLong(node + NUMBERS + (long) index * Long.BYTES, number);
        memory.putInt(node + records + (long) index * Integer.BYTES, record);
    }

    void child(Memory memory, long node, int index, int child) {
        memory.putInt(node + children + (long) index * Integer.BYTES, child);
    }

    void weight(Memory memory, long node, int index, long weight) {
        if (weights != 0) {
            memory.putInt(node + weights + (long) index * Integer.BYTES, Math.toIntExact(weight));
        }
    }

    /// Moves a range of B+ tree entries to another tree node, or within the same one.
    void move(Memory memory, long from, int fromIndex, long to, int toIndex, int entries) {
        if (entries == 0) {
            return;
        }
        memory.copy(
                from + NUMBERS + (long) fromIndex * Long.BYTES,
                to + NUMBERS + (long) toIndex * Long.BYTES,
                (long) entries * Long.BYTES);
        for (int column = records; column < end; column += max * Integer.BYTES) {
            memory.copy(
                    from + column + (long) fromIndex * Integer.BYTES,
                    to + column + (long) toIndex * Integer.BYTES,
                    (long) entries * Integer.BYTES);
        }
    }
}
