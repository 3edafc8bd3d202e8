package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.engine.propagation.PropagationBuffer;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// The writes to migrating slots that the source has not sent yet. Large values are shared with the store.
final class ChangeQueue {
    private static final byte[] SELECT = Ascii.bytes("SELECT");
    private static final int CHUNK_BYTES = 64 * 1024;

    private final PropagationBuffer newest;
    private final Deque<Chunks> blocks = new ArrayDeque<>();

    /// The unsent parts of the first block; empty if sending it has not begun.
    private final Deque<ByteBuffer> unsent = new ArrayDeque<>();

    private long blockBytes;
    private int database = -1;

    ChangeQueue(BufferMemory memory) {
        newest = new PropagationBuffer(memory);
    }

    /// Returns the buffer to which the next write, which ran in `wanted`, must be added.
    PropagationBuffer inDatabase(int wanted) {
        if (newest.bytes() >= CHUNK_BYTES) {
            endBlock();
        }
        if (wanted != database) {
            database = wanted;
            newest.add(SELECT, DecimalText.bytes(wanted));
        }
        return newest;
    }

    private void endBlock() {
        blockBytes += newest.bytes();
        blocks.addLast(newest.take());
    }

    long bytes() {
        return blockBytes + newest.bytes();
    }

    /// Returns the next chunk, or null if the queue is empty.
    byte @Nullable [] poll() {
        if (bytes() == 0) {
            return null;
        }
        if (blocks.isEmpty()) {
            endBlock();
        }
        if (unsent.isEmpty()) {
            unsent.addAll(blocks.getFirst().asByteBuffers());
        }
        ByteBuffer first = unsent.getFirst();
        byte[] chunk = new byte[Math.min(CHUNK_BYTES, first.remaining())];
        first.get(chunk);
        blockBytes -= chunk.length;
        if (!first.hasRemaining()) {
            unsent.removeFirst();
        }
        if (unsent.isEmpty()) {
            blocks.removeFirst().clear();
        }
        return chunk;
    }

    void clear() {
        unsent.clear();
        while (!blocks.isEmpty()) {
            blocks.removeFirst().clear();
        }
        newest.clear();
        blockBytes = 0;
    }
}
