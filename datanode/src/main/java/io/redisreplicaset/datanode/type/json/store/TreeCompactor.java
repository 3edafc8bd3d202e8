package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.TreeCursor;
import java.util.function.IntUnaryOperator;

/// One step of defragmenting a document's trees.
///
/// A place among nested trees does not fit in the cursor of [CollectionValue#compact]. So each tree's header records
/// how far that tree has come, and a step follows these records from the root. Edits between two steps can make the
/// pass miss or repeat a part, which is harmless.
final class TreeCompactor {
    /// The B+ tree leaves and the chunks that a step visits.
    private static final int STEP_SIZE = 8;

    /// In a header: the phase (1 byte), the state of [#compactTrees] in the current chunk (2), and the position (4).
    private static final int PHASE = TreeHeader.COMPACTOR_STATE;

    private static final int RESUME = PHASE + 1;
    private static final int POSITION = RESUME + Short.BYTES;

    /// A tree passes through three phases: its chunks, its index, and the trees within its chunks.
    private static final int CHUNKS_PHASE = 0;

    private static final int NESTED_PHASE = 2;

    private final Memory memory;
    private int budget = STEP_SIZE;

    TreeCompactor(Memory memory) {
        this.memory = memory;
    }

    /// Defragments the trees in a block.
    ///
    /// @param resume 0, or the result of the previous step: the unfinished tree, counting from 1
    /// @return 0 if all are finished
    int compactTrees(int block, int resume) {
        if (!Block.hasTrees(memory, block)) {
            return 0;
        }
        long end = Block.end(memory, block);
        long at = Packed.nextTree(memory, Block.start(memory, block), end);
        for (int number = 1; at < end; number++, at = Packed.nextTree(memory, at + Packed.TREE_BYTES, end)) {
            if (number >= resume && !compactTreeAt(at, number > resume)) {
                return number;
            }
        }
        return 0;
    }

    /// Goes on with the tree value at a position, and returns whether it is finished.
    private boolean compactTreeAt(long at, boolean isNew) {
        long usedBefore = memory.usedBytes();
        if (isNew) {
            putInt(at + 1, moveIfSparse(Packed.tree(memory, at)));
            record(Packed.tree(memory, at), CHUNKS_PHASE, 0, 0);
        }
        int tree = Packed.tree(memory, at);
        boolean isFinished = compactTree(tree);
        // An allocation may move to a larger size class.
        TreeHeader.grow(memory, tree, memory.usedBytes() - usedBefore, 0);
        return isFinished;
    }

    private boolean compactTree(int tree) {
        long header = memory.at(tree);
        while (budget > 0) {
            int phase = memory.getByte(header + PHASE);
            int position = memory.getInt(header + POSITION);
            if (phase != NESTED_PHASE) {
                int next = phase == CHUNKS_PHASE
                        ? compactLeaf(header + TreeHeader.CHUNKS, position, this::moveIfSparse)
                        : compactLeaf(header + TreeHeader.INDEX, position, hash -> hash);
                record(tree, next == 0 ? phase + 1 : phase, 0, next);
            } else if (position >= TreeHeader.size(memory, tree)) {
                return true;
            } else {
                TreeCursor chunk = new CountedBTree(memory, TreeHeader.chunks(memory, tree)).at(position);
                int resume = compactTrees(chunk.record(), memory.getShort(header + RESUME));
                record(tree, phase, resume, (int) chunk.position() + (resume == 0 ? chunk.weight() : 0));
            }
            budget--;
        }
        return false;
    }

    /// Defragments one leaf of the B+ tree whose reference is at `field`. Returns the next position, or 0 at the end.
    private int compactLeaf(long field, int position, IntUnaryOperator move) {
        if (memory.getInt(field) == 0) {
            return 0;
        }
        CountedBTree entries = new CountedBTree(memory, memory.getInt(field));
        if (position == 0) {
            putInt(field, entries.compactRoot());
        }
        return (int) entries.compact(position, 1, move);
    }

    int moveIfSparse(int reference) {
        return memory.isSparse(reference) ? memory.move(reference) : reference;
    }

    private void putInt(long at, int value) {
        if (memory.getInt(at) != value) {
            memory.willWrite(at, Integer.BYTES);
            memory.putInt(at, value);
        }
    }

    private void record(int tree, int phase, int resume, int position) {
        long header = memory.at(tree);
        memory.willWrite(header, TreeHeader.BYTES);
        memory.putByte(header + PHASE, (byte) phase);
        memory.putShort(header + RESUME, (short) resume);
        memory.putInt(header + POSITION, position);
    }
}
