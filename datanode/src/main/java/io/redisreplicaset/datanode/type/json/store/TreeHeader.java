package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.TreeIterator;

/// The allocation to which a tree value refers. The methods that read it also work on a snapshot.
///
/// ```
///     0: chunks (CountedBTree) | 4: an object's index (CountedBTree), or 0 | 8: footprint (8) | 16: text bytes (8)
///     24: tag (1) | 25: state of the TreeCompactor (7)
/// ```
final class TreeHeader {
    static final int BYTES = 32;
    static final int CHUNKS = 0;
    static final int INDEX = 4;
    static final int FOOTPRINT = 8;
    static final int TEXT_BYTES = 16;
    static final int TAG = 24;
    static final int COMPACTOR_STATE = 25;

    static int chunks(DataReader data, int tree) {
        return data.getInt(data.at(tree) + CHUNKS);
    }

    static int index(DataReader data, int tree) {
        return data.getInt(data.at(tree) + INDEX);
    }

    static int tag(DataReader data, int tree) {
        return data.getByte(data.at(tree) + TAG) & 0xFF;
    }

    /// See [Extent#textBytes].
    static long textBytes(DataReader data, int tree) {
        return data.getLong(data.at(tree) + TEXT_BYTES);
    }

    /// The memory of a tree, including the trees within it.
    static long footprint(DataReader data, int tree) {
        return data.getLong(data.at(tree) + FOOTPRINT);
    }

    static void grow(Memory memory, int tree, long footprint, long textBytes) {
        long header = memory.at(tree);
        memory.willWrite(header, BYTES);
        memory.putLong(header + FOOTPRINT, footprint(memory, tree) + footprint);
        memory.putLong(header + TEXT_BYTES, textBytes(memory, tree) + textBytes);
    }

    /// The number of elements, members or bytes.
    static int size(DataReader data, int tree) {
        return (int) CountedBTree.size(data, chunks(data, tree));
    }

    static TreeIterator iterator(DataReader data, int tree) {
        return CountedBTree.iterator(data, chunks(data, tree));
    }

    /// The footprint of the trees among the values in `[from, to)`. This is faster than [Extent#of].
    static long nestedFootprint(DataReader data, long from, long to) {
        long sum = 0;
        for (long at = Packed.nextTree(data, from, to);
                at < to;
                at = Packed.nextTree(data, at + Packed.TREE_BYTES, to)) {
            sum += footprint(data, Packed.tree(data, at));
        }
        return sum;
    }

    private TreeHeader() {}
}
