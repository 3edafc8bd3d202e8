package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.LittleEndian;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.TreeAppender;
import io.redisreplicaset.datanode.structure.TreeIterator;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.function.IntUnaryOperator;

/// Makes deep copies of values. The caller must have reserved their [JsonNode#memoryBytes].
final class TreeCopier {
    private final ValueParts parts;
    private final Memory memory;

    TreeCopier(ValueParts parts) {
        this.parts = parts;
        this.memory = parts.memory();
    }

    /// Appends a copy of a value that shares no tree with it.
    PackedBuffer copy(JsonNode value, PackedBuffer target) {
        if (value.tag() == Packed.CONSTANT_STRING) {
            return target.addTree(append(ChunkTree.create(parts, Packed.STRING_TREE), value.text()));
        }
        int start = target.length();
        target.addBytes(value.data, value.at, Packed.length(value.data, value.at));
        copyTrees(target, start);
        return target;
    }

    /// Appends the rest of a string to a tree.
    static ChunkTree append(ChunkTree string, TextReader text) {
        byte[] piece = new byte[Math.min(text.left(), ChunkTree.CHUNK_BYTES)];
        while (text.left() > 0) {
            string.appendText(piece, 0, text.read(piece));
        }
        return string;
    }

    /// Replaces each tree from `from` on with a copy.
    private void copyTrees(PackedBuffer values, int from) {
        long end = values.length();
        long at = Packed.nextTree(values, from, end);
        for (; at < end; at = Packed.nextTree(values, at + Packed.TREE_BYTES, end)) {
            LittleEndian.putInt(values.bytes(), (int) at + 1, copyTree(Packed.tree(values, at)));
        }
    }

    private int copyTree(int source) {
        long usedBefore = memory.usedBytes();
        int target = ChunkTree.create(parts, TreeHeader.tag(memory, source)).reference();
        memory.putLong(memory.at(target) + TreeHeader.TEXT_BYTES, TreeHeader.textBytes(memory, source));
        copyEntries(TreeHeader.chunks(memory, source), TreeHeader.chunks(memory, target), this::copyBlock);
        if (TreeHeader.index(memory, source) != 0) {
            copyEntries(TreeHeader.index(memory, source), TreeHeader.index(memory, target), hash -> hash);
        }
        memory.putLong(memory.at(target) + TreeHeader.FOOTPRINT, memory.usedBytes() - usedBefore);
        return target;
    }

    private void copyEntries(int source, int target, IntUnaryOperator copyRecord) {
        try (TreeAppender appender = new TreeAppender(memory, target)) {
            for (TreeIterator entries = CountedBTree.iterator(memory, source); entries.next(); ) {
                appender.append(entries.number(), copyRecord.applyAsInt(entries.record()), entries.weight());
            }
        }
    }

    int copyBlock(int block) {
        int length = Block.length(memory, block);
        PackedBuffer content = new PackedBuffer(length).addBytes(memory, Block.start(memory, block), length);
        boolean hasTrees = Block.hasTrees(memory, block);
        if (hasTrees) {
            copyTrees(content, 0);
        }
        return Block.create(memory, content.bytes(), 0, length, hasTrees);
    }
}
