package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// Fast access to the first or last entry of a list's non-empty [CountedBTree], for pushes. It needs neither a search
/// nor a [TreePath]. An entry's record is a [Listpack], and its number is that listpack's offset within its allocation.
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

    /// Updates the tree after a push to the listpack at this end: increments the counts and stores the listpack's
    /// location. Invalidates every existing [TreeCursor].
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
        // Store the listpack's new location if this entry refers to it. An inner tree node refers only to the first
        // listpack of each subtree.
        if (this == FIRST || layout.record(memory, node, index) == before) {
            layout.entry(memory, node, index, listpack.gap(), listpack.reference());
        }
    }
}
