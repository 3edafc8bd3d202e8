package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;

/// The heap budget, shared by all clients, for TLS input that cannot be decrypted yet. A partial record is copied, so
/// that it does not pin the event loop's whole read buffer. Thread-safe.
final class TlsInputBudget {
    /// Input up to this size is always accepted, so that heartbeats and small requests work even when the budget is
    /// exhausted.
    private static final int SMALL_BYTES = 4096;

    /// A dedicated allocator, whose metric tracks the bytes in use.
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
