package io.redisreplicaset.datanode.buffer;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The memory for requests, replies and changes of any size. Main thread only.

public interface BufferMemory {
    /// The largest chunk. Chunks are freed one by one, so a consumer gets memory back while it reads.
    int CHUNK_BYTES = 256 * 1024;

    /// Copies up to [#CHUNK_BYTES] into a chunk outside the heap, which the caller must release.
    ///
    /// @return null if neither memory nor disk has space for it
    @Nullable
    SharedBytes store(byte[] bytes, int offset, int length);

    /// Reserves memory for heap objects that the caller is about to allocate.
    boolean reserveHeap(long bytes);

    /// Stands in for a memory that is created after its user.
    static BufferMemory lazily(Supplier<BufferMemory> memory) {
        return new BufferMemory() {
            @Override
            public @Nullable SharedBytes store(byte[] bytes, int offset, int length) {
                return memory.get().store(bytes, offset, length);
            }

            @Override
            public boolean reserveHeap(long bytes) {
                return memory.get().reserveHeap(bytes);
            }
        };
    }
}
