package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.engine.propagation.PropagationBuffer;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import org.jspecify.annotations.Nullable;

/// The writes to migrating slots that the source has not sent yet. Large values are shared with the store.
final class ChangeQueue {
    private static final byte[] SELECT = Ascii.bytes("SELECT");
    private static final int CHUNK_BYTES = 64 * 1024;

    private final BufferMemory memory;
    private final PropagationBuffer writes;
    private final long windowBytes;

    /// The size up to which [#hasSpace] has checked the free memory.
    private long checkedBytes;

    private int database = -1;

    /// @param windowBytes the size that flow control aims to stay below. One request may exceed it by any amount
    ChangeQueue(BufferMemory memory, long windowBytes) {
        this.memory = memory;
        this.writes = new PropagationBuffer(memory);
        this.windowBytes = windowBytes;
        this.checkedBytes = windowBytes;
    }

    /// Whether another write may be added. Large values cannot go to disk, so beyond its window the queue must also
    /// leave as much memory free as it last grew by.
    boolean hasSpace() {
        long grownBytes = bytes() - checkedBytes;
        if (grownBytes >= BufferMemory.CHUNK_BYTES) {
            if (!memory.reserveHeap(grownBytes)) {
                return false;
            }
            checkedBytes = bytes();
        }
        return !writes.isOverdrawn();
    }

    /// Returns the buffer to which the next write, which ran in `wanted`, must be added.
    PropagationBuffer inDatabase(int wanted) {
        if (wanted != database) {
            database = wanted;
            writes.add(SELECT, DecimalText.bytes(wanted));
        }
        return writes;
    }

    long bytes() {
        return writes.bytes();
    }

    /// Returns the next chunk, or null if the queue is empty.
    byte @Nullable [] poll() {
        if (bytes() == 0) {
            return null;
        }
        byte[] chunk = writes.takeFirst(CHUNK_BYTES);
        checkedBytes = Math.max(windowBytes, checkedBytes - chunk.length);
        return chunk;
    }

    void clear() {
        writes.clear();
    }
}
