package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;

/// The heap for what has arrived and can't be decrypted yet, of all clients together. Half a record is kept until its
/// rest comes, and must not keep the loop's whole read buffer with it. Any loop may call it.
final class RecordRoom {
    /// Heartbeats and small requests do not suffer from those who fill the room.
    private static final int SMALL_BYTES = 4096;

    /// Counts what it has given out and not got back.
    private final UnpooledByteBufAllocator heap = new UnpooledByteBufAllocator(false);

    private final long mostBytes;

    RecordRoom(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    boolean hasRoomFor(ByteBuf kept, ByteBuf arrived) {
        int size = kept.readableBytes() + arrived.readableBytes();
        return size <= SMALL_BYTES || heap.metric().usedHeapMemory() + size <= mostBytes;
    }

    /// Both in a buffer of just their size. They are released.
    ByteBuf join(ByteBuf kept, ByteBuf arrived) {
        ByteBuf both = heap.heapBuffer(kept.readableBytes() + arrived.readableBytes())
                .writeBytes(kept)
                .writeBytes(arrived);
        kept.release();
        arrived.release();
        return both;
    }
}
