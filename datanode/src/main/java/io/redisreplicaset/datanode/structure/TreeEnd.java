package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// Gives LPUSH and RPUSH direct access to the first or last [Listpack] of a large list, without a search or a
/// [TreePath]. The list's [CountedBTree] must not be empty.
///
/// A list needs no sort key, so each entry's number holds the size of the free space in front of its listpack.
public enum TreeEnd {
    FIRST,
    LAST;

    private int index(Memory memory, long node) {
        return this == FIRST ? 0 : NodeLayout.entries(memory, node) - 1;
    }

    public Listpack listpack(Memory memory, int root) {
        long header = memory.at(root);
        long node = memory.at(memory.getInt(header));
        for (int level = memory.getInt(header + TreePath.HEIGHT); level > 0; level--) {
            node = memory.at(NodeLayout.INNER.child(memory, node, index(memory, node)));
        }
        int index = index(memory, node);
        return new Listpack(
                memory, NodeLayout.WEIGHTED_LEAF.record(memory, node, index), NodeLayout.number(memory, node, index));
    }

    /// Updates a list's B+ tree after an element was pushed to its first or last listpack. Increments the element
    /// counts, and stores the listpack's location, which may have changed. Invalidates every existing [TreeCursor].
    ///
    /// @param before the listpack's reference before the push
    public void afterPush(Memory memory, int root, int before, Listpack listpack) {
        long header = memory.at(root);
        long node = memory.at(memory.getInt(header));
        for (int level = memory.getInt(header + TreePath.HEIGHT); level > 0; level--) {
            int index = index(memory, node);
            updateEntry(memory, NodeLayout.INNER, node, index, before, listpack);
            node = memory.at(NodeLayout.INNER.child(memory, node, index));
        }
        updateEntry(memory, NodeLayout.WEIGHTED_LEAF, node, index(memory, node), before, listpack);
        memory.willWrite(header, TreePath.HEADER_SIZE);
        memory.putLong(header + TreePath.WEIGHT, CountedBTree.size(memory, root) + 1);
    }

    private void updateEntry(Memory memory, NodeLayout layout, long node, int index, int before, Listpack listpack) {
        memory.willWrite(node, NodeLayout.SIZE);
        layout.weight(memory, node, index, layout.weight(memory, node, index) + 1L);
        // The push may have moved the listpack, so update this entry if it points there. An inner node's entry may
        // point elsewhere, because it always points to its subtree's first listpack.
        if (this == FIRST || layout.record(memory, node, index) == before) {
            layout.entry(memory, node, index, listpack.gap(), listpack.reference());
        }
    }
}
