package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import java.util.ArrayDeque;
import java.util.Deque;

/// Frees trees and the trees within them, in bounded steps.
final class TreeFreer {
    /// The chunks per step. An index loses [#INDEX_ENTRIES] entries in the time of one.
    private static final int STEP_CHUNKS = 32;

    private static final int INDEX_ENTRIES = 16;

    private final Memory memory;

    /// The trees to free, innermost last, so there are never more than one chunk's worth per level.
    private final Deque<Integer> pending = new ArrayDeque<>();

    private TreeFreer(Memory memory) {
        this.memory = memory;
    }

    /// Frees a block now, and returns the freer of its trees.
    static TreeFreer ofBlock(Memory memory, int block) {
        TreeFreer freer = new TreeFreer(memory);
        freer.freeBlock(block);
        return freer;
    }

    static void freeNow(Memory memory, int tree) {
        TreeFreer freer = new TreeFreer(memory);
        freer.pending.add(tree);
        freer.finish();
    }

    private void freeBlock(int block) {
        if (Block.hasTrees(memory, block)) {
            Packed.forEachTree(memory, Block.start(memory, block), Block.end(memory, block), pending::add);
        }
        memory.free(block);
    }

    void finish() {
        while (!step()) {
            // Each step frees only a part.
        }
    }

    /// Returns whether everything is freed.
    boolean step() {
        for (int i = 0; i < STEP_CHUNKS && !pending.isEmpty(); i++) {
            int tree = pending.getLast();
            int index = TreeHeader.index(memory, tree);
            if (index != 0) {
                freeSomeOfIndex(tree, index);
            } else {
                freeLastChunk(tree);
            }
        }
        return pending.isEmpty();
    }

    private void freeSomeOfIndex(int tree, int index) {
        if (new CountedBTree(memory, index).freeIncrementally(INDEX_ENTRIES, _ -> {})) {
            memory.willWrite(memory.at(tree) + TreeHeader.INDEX, Integer.BYTES);
            memory.putInt(memory.at(tree) + TreeHeader.INDEX, 0);
        }
    }

    private void freeLastChunk(int tree) {
        if (new CountedBTree(memory, TreeHeader.chunks(memory, tree)).freeIncrementally(1, this::freeBlock)) {
            pending.removeLastOccurrence(tree);
            memory.free(tree);
        }
    }
}
