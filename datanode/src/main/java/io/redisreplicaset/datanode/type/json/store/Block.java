package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;

/// An allocation that holds a document's root value, or one chunk of a [ChunkTree].
///
/// ```
///     0: the type's code | 1: 1 if there may be trees among the values | 2: length of the content (2) | 4: content
/// ```
final class Block {
    static final int HEADER_BYTES = 4;

    private static final int HAS_TREES = 1;
    private static final int LENGTH = 2;

    /// Returns the reference of a new block with the bytes in `[from, to)`.
    static int create(Memory memory, byte[] content, int from, int to, boolean hasTrees) {
        int block = memory.allocate((long) HEADER_BYTES + to - from);
        writeHeader(memory, memory.at(block), to - from, hasTrees);
        memory.copyIn(content, from, start(memory, block), to - from);
        return block;
    }

    private static void writeHeader(Memory memory, long at, int length, boolean hasTrees) {
        memory.putByte(at, (byte) JsonDocument.CODE);
        memory.putByte(at + HAS_TREES, (byte) (hasTrees ? 1 : 0));
        memory.putShort(at + LENGTH, (short) length);
    }

    static long start(DataReader data, int block) {
        return data.at(block) + HEADER_BYTES;
    }

    static int length(DataReader data, int block) {
        return data.getShort(data.at(block) + LENGTH) & 0xFFFF;
    }

    static long end(DataReader data, int block) {
        return start(data, block) + length(data, block);
    }

    static boolean hasTrees(DataReader data, int block) {
        return data.getByte(data.at(block) + HAS_TREES) != 0;
    }

    /// Replaces the content at the positions `[from, to)`, in place unless the block's size class changes.
    ///
    /// @return the block's reference, which the caller must store
    static int splice(Memory memory, int block, long from, long to, PackedBuffer added, boolean addsTrees) {
        long at = memory.at(block);
        long tailBytes = end(memory, block) - to;
        boolean hadTrees = hasTrees(memory, block);
        if (added.length() == to - from && (hadTrees || !addsTrees)) {
            memory.willWrite(from, added.length());
            memory.copyIn(added.bytes(), 0, from, added.length());
            return block;
        }
        long bytes = from - at + added.length() + tailBytes;
        int target = memory.sizeFor(bytes) == memory.sizeOf(block) ? block : memory.allocate(bytes);
        long targetFrom = memory.at(target) + (from - at);
        if (target == block) {
            memory.willWrite(at, bytes);
        } else {
            memory.copy(at, memory.at(target), from - at);
        }
        memory.copy(to, targetFrom + added.length(), tailBytes);
        memory.copyIn(added.bytes(), 0, targetFrom, added.length());
        writeHeader(memory, memory.at(target), (int) bytes - HEADER_BYTES, hadTrees || addsTrees);
        if (target != block) {
            memory.free(block);
        }
        return target;
    }

    private Block() {}
}
