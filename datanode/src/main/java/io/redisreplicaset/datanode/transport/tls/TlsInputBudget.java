package io.redisreplicaset.datanode.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;

/// Limits the heap that all clients together use for TLS input that cannot be decrypted yet, such as an incomplete TLS
/// record. That input is copied, so that a few bytes do not keep a large read buffer allocated. Thread-safe.
final class TlsInputBudget {
    /// A connection may always buffer this much TLS input, even when the shared memory limit is reached. Heartbeats
    /// and small requests thus keep working.
    private static final int SMALL_BYTES = 4096;

    /// Buffered TLS input has its own allocator, so that the allocator's statistics show how much memory this input
    /// uses.
    private final UnpooledByteBufAllocator heap = new UnpooledByteBufAllocator(false);

    private final long maxBytes;

    TlsInputBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    boolean canBuffer(ByteBuf kept, ByteBuf arrived) {
        int size = kept.readableBytes() + arrived.readableBytes();
        return size <= SMALL_BYTES || heap.metric().usedHeapMemory() + size <= maxBytes;
    }

    /// Concatenates both buffers into a new one of the exact size, and releases them.
    ByteBuf join(ByteBuf kept, ByteBuf arrived) {
        ByteBuf both = heap.heapBuffer(kept.readableBytes() + arrived.readableBytes())
                .writeBytes(kept)
                .writeBytes(arrived);
        kept.release();
        arrived.release();
        return both;
    }
}
