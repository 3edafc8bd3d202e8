package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Lets all connections of an event loop share one read buffer. Nearly all handlers copy the bytes out immediately, so
/// requests need no buffer allocation.
///
/// If a handler retains the buffer, the next read allocates a new one.
public final class SharedReadBuffer extends DefaultMaxMessagesRecvByteBufAllocator {
    /// The most socket reads for one connection in one event-loop iteration. [#readOn] asks for extra reads while a
    /// large request is incomplete.
    private static final int MAX_READS = 16;

    private final int bytes;
    private @Nullable ByteBuf shared;
    private boolean readsOn;

    public SharedReadBuffer(int bytes) {
        super(MAX_READS);
        this.bytes = bytes;
    }

    /// Asks Netty to read from the same connection again, because its request is still incomplete. Finishing one
    /// large request at a time uses less heap than buffering part of one for every connection.
    public void readOn() {
        readsOn = true;
    }

    /// Gives up the buffer. A later read allocates a new one.
    public void release() {
        if (shared != null) {
            shared.release();
            shared = null;
        }
    }

    private ByteBuf next(ByteBufAllocator allocator) {
        readsOn = false;
        ByteBuf buffer = shared;
        if (buffer == null || buffer.refCnt() > 1) {
            release();
            buffer = allocator.directBuffer(bytes, bytes);
            shared = buffer;
        }
        return buffer.clear().retain();
    }

    @Override
    public MaxMessageHandle newHandle() {
        return new MaxMessageHandle() {
            @Override
            public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
                return readsOn && !StandbyThread.isCurrentThread() && super.continueReading(mayHaveMore);
            }

            @Override
            public int guess() {
                return bytes;
            }

            @Override
            public ByteBuf allocate(ByteBufAllocator allocator) {
                // The connection may have moved to the standby thread, which answers heartbeats. That thread needs its
                // own buffer, because the original event loop still uses the shared one.
                return StandbyThread.isCurrentThread()
                        ? allocator.directBuffer(StandbyThread.READ_BYTES, StandbyThread.READ_BYTES)
                        : next(allocator);
            }
        };
    }
}
