package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// A cursor that moves in both directions through a [CountedBTree]. It is at an entry or past the last one.
///
/// It stays usable when other code changes the tree: it keeps its numeric position, which may then hold a different
/// entry. For changes made through the cursor, see each method.
public final class TreeCursor {
    private final TreePath path;
    private final Memory memory;
    private long position;
    private int changes;
    private long leaf;
    private int index;

    TreeCursor(TreePath path, Memory memory, long position) {
        this.path = path;
        this.memory = memory;
        seek(position);
    }

    private void seek(long wanted) {
        position = path.seek(Math.clamp(wanted, 0, path.size()));
        leaf = path.leaf();
        index = path.index();
        changes = path.changes();
    }

    private void refresh() {
        if (changes != path.changes()) {
            seek(position);
        }
    }

    /// The number of elements before the cursor.
    public long position() {
        return position;
    }

    public boolean isAtEnd() {
        refresh();
        return index == NodeLayout.entries(memory, leaf);
    }

    public long number() {
        refresh();
        return NodeLayout.number(memory, leaf, index);
    }

    public int record() {
        refresh();
        return path.leaves().record(memory, leaf, index);
    }

    /// The number of elements in the current tree entry. This is 1 unless the entry is a listpack.
    public int weight() {
        refresh();
        return path.leaves().weight(memory, leaf, index);
    }

    /// Goes to the next entry, or after the last one.
    public void next() {
        refresh();
        position += weight();
        index++;
        int next = NodeLayout.next(memory, leaf);
        if (index == NodeLayout.entries(memory, leaf) && next != 0) {
            leaf = memory.at(next);
            index = 0;
        }
    }

    /// Moves to the previous entry.
    ///
    /// @return false, without moving, if there is none
    public boolean previous() {
        refresh();
        if (position == 0) {
            return false;
        }
        if (index == 0) {
            leaf = memory.at(NodeLayout.before(memory, leaf));
            index = NodeLayout.entries(memory, leaf);
        }
        index--;
        position -= path.leaves().weight(memory, leaf, index);
        return true;
    }

    // --- changes ---

    /// Prepares a change at the cursor. Changes use one root-to-leaf path that all cursors of the tree share, so
    /// recompute that path unless it still leads here.
    private void syncPath() {
        if (changes != path.changes() || leaf != path.leaf() || index != path.index()) {
            path.seek(position);
        }
    }

    /// Inserts an entry before the current one. The cursor keeps pointing at the same entry. The caller must ensure
    /// that the tree stays sorted.
    public void insertBefore(long number, int record, int weight) {
        syncPath();
        path.insert(number, record, weight);
        position += weight;
    }

    /// Inserts an entry after the current one, without moving the cursor.
    public void insertAfter(long number, int record, int weight) {
        path.seek(position + weight());
        path.insert(number, record, weight);
    }

    /// Removes the current entry and moves to the next. The caller must free the data that the entry pointed to.
    public void remove() {
        syncPath();
        path.remove();
    }

    /// Overwrites the current entry's sort key (`number`), data reference (`record`) and element count (`weight`).
    /// The caller must ensure that the tree stays sorted.
    public void replace(long number, int record, int weight) {
        syncPath();
        path.replace(number, record, weight);
    }
}
