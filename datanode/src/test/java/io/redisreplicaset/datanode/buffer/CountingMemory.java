package io.redisreplicaset.datanode.buffer;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// A [BufferMemory] that counts its live chunks, and refuses everything while it is full.

public final class CountingMemory implements BufferMemory {
    public boolean isFull;
    public long liveBytes;

    public static CountingMemory full() {
        CountingMemory memory = new CountingMemory();
        memory.isFull = true;
        return memory;
    }

    @Override
    public @Nullable SharedBytes store(byte[] bytes, int offset, int length) {
        if (isFull) {
            return null;
        }
        liveBytes += length;
        return SharedBytes.chunk(
                ByteBuffer.allocateDirect(length).put(bytes, offset, length).flip(), () -> liveBytes -= length);
    }

    @Override
    public boolean reserveHeap(long bytes) {
        return !isFull;
    }
}
