package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;

/// Iterates over all entries of a [CountedBTree], which must not change meanwhile, as in a snapshot. Starts before the
/// first entry.
public final class TreeIterator {
    private static final int[] NO_RECORDS = {};

    private final DataReader data;
    private final NodeLayout leaves;
    private final long size;
    private long leaf;
    private int entries;
    private int index = -1;

    /// The records of the current leaf, for [#nextRecord].
    private int[] prefetched = NO_RECORDS;

    TreeIterator(DataReader data, NodeLayout leaves, long first, long size) {
        this.data = data;
        this.leaves = leaves;
        this.leaf = first;
        this.size = size;
        this.entries = NodeLayout.entries(data, first);
    }

    /// The total number of elements in the tree.
    public long size() {
        return size;
    }

    /// Advances to the next entry.
    ///
    /// @return false if there is none
    public boolean next() {
        if (++index < entries) {
            return true;
        }
        int next = NodeLayout.next(data, leaf);
        if (next == 0) {
            return false;
        }
        leaf = data.at(next);
        entries = NodeLayout.entries(data, leaf);
        index = 0;
        return true;
    }

    /// Replaces [#next] for a caller that reads every record: it prefetches the records of each leaf together.
    ///
    /// @return the record of the next entry, or 0 if there is none
    public int nextRecord() {
        if (!next()) {
            return 0;
        }
        if (index == 0) {
            prefetchLeaf();
        }
        return prefetched[index];
    }

    private void prefetchLeaf() {
        if (prefetched.length < entries) {
            prefetched = new int[leaves.max];
        }
        for (int i = 0; i < entries; i++) {
            prefetched[i] = leaves.record(data, leaf, i);
        }
        data.prefetchRecords(prefetched, 0, entries);
    }

    /// The number of elements in the current entry.
    public int weight() {
        return leaves.weight(data, leaf, index);
    }

    public long number() {
        return NodeLayout.number(data, leaf, index);
    }

    public int record() {
        return leaves.record(data, leaf, index);
    }
}
