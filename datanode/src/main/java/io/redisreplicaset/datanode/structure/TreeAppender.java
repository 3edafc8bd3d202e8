package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// Appends sorted entries to a [CountedBTree]. It visits the inner nodes once per leaf instead of once per entry,
/// so the tree must not be used until the appender is closed.
public final class TreeAppender implements AutoCloseable {
    private final Memory memory;
    private final TreePath path;
    private final NodeLayout leaves;
    private long leaf;
    private int freeEntries;

    /// The elements that were written to the last leaf, but that the tree does not count yet.
    private long uncounted;

    public TreeAppender(Memory memory, int root) {
        this.memory = memory;
        this.path = new TreePath(memory, memory.at(root));
        this.leaves = path.leaves();
    }

    /// @param weight the number of elements in the entry, at least 1
    public void append(long number, int record, int weight) {
        if (freeEntries == 0) {
            insertAtEnd(number, record, weight);
            return;
        }
        int index = leaves.max - freeEntries--;
        leaves.entry(memory, leaf, index, number, record);
        leaves.weight(memory, leaf, index, weight);
        uncounted += weight;
    }

    /// An ordinary insert, which splits full nodes.
    private void insertAtEnd(long number, int record, int weight) {
        updateCounts();
        path.seekEnd();
        path.insert(number, record, weight);
        path.seekEnd();
        leaf = path.leaf();
        freeEntries = leaves.max - path.index();
        memory.willWrite(leaf, NodeLayout.SIZE);
    }

    private void updateCounts() {
        if (uncounted > 0) {
            NodeLayout.entries(memory, leaf, leaves.max - freeEntries);
            path.addWeight(path.height(), uncounted);
            uncounted = 0;
        }
    }

    @Override
    public void close() {
        updateCounts();
    }
}
