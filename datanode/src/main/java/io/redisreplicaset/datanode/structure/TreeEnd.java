package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// The first or the last entry of a list's [Tree], which must not be empty. Lists grow there, and the way to an end
/// needs neither a search nor a [TreePath]. An entry's record is a [Packed] row, its number the gap before that row.
public enum TreeEnd {
    FIRST,
    LAST;

    private int place(Memory memory, long node) {
        return this == FIRST ? 0 : NodeLayout.entries(memory, node) - 1;
    }

    public Packed row(Memory memory, int root) {
        long header = memory.at(root);
        long node = memory.at(memory.getInt(header));
        for (int level = memory.getInt(header + TreePath.HEIGHT); level > 0; level--) {
            node = memory.at(NodeLayout.INNER.child(memory, node, place(memory, node)));
        }
        int place = place(memory, node);
        return new Packed(
                memory, NodeLayout.WEIGHTED_LEAF.record(memory, node, place), NodeLayout.number(memory, node, place));
    }

    /// Notes that the row holds one more element, and where the row lies now. A [TreeCursor] from before must not be
    /// used any more.
    ///
    /// @param before the reference that the row had
    public void grew(Memory memory, int root, int before, Packed row) {
        long header = memory.at(root);
        long node = memory.at(memory.getInt(header));
        for (int level = memory.getInt(header + TreePath.HEIGHT); level > 0; level--) {
            int place = place(memory, node);
            note(memory, NodeLayout.INNER, node, place, before, row);
            node = memory.at(NodeLayout.INNER.child(memory, node, place));
        }
        note(memory, NodeLayout.WEIGHTED_LEAF, node, place(memory, node), before, row);
        memory.willWrite(header, TreePath.HEADER_SIZE);
        memory.putLong(header + TreePath.WEIGHT, Tree.size(memory, root) + 1);
    }

    private void note(Memory memory, NodeLayout layout, long node, int place, int before, Packed row) {
        memory.willWrite(node, NodeLayout.SIZE);
        layout.weight(memory, node, place, layout.weight(memory, node, place) + 1L);
        // An inner node names the row only where the row is the first one below.
        if (this == FIRST || layout.record(memory, node, place) == before) {
            layout.entry(memory, node, place, row.gap(), row.reference());
        }
    }
}
