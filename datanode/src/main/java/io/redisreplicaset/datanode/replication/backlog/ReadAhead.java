package io.redisreplicaset.datanode.replication.backlog;

import static io.redisreplicaset.datanode.replication.backlog.SegmentStore.CHUNK_BYTES;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Reads a [SegmentLog] sequentially, a few chunks ahead of one replica.
final class ReadAhead {
    private static final int MAX_CHUNKS = 4;

    private final SegmentLog log;
    private final ByteBufAllocator allocator;
    private final Queue<ByteBuf> chunks = new ArrayDeque<>();
    private long unrequestedOffset;
    private int chunksInFlight;
    private boolean isClosed;
    private Optional<String> error = Optional.empty();

    ReadAhead(SegmentLog log, ByteBufAllocator allocator, long fromOffset) {
        this.log = log;
        this.allocator = allocator;
        this.unrequestedOffset = fromOffset;
    }

    /// Returns up to `maxBytes` of the next bytes, or null if the disk has not delivered them. The caller releases
    /// them.
    @Nullable
    ByteBuf next(long maxBytes) {
        ByteBuf chunk = chunks.peek();
        ByteBuf slice = null;
        if (chunk != null) {
            slice = chunk.readRetainedSlice((int) Math.min(maxBytes, chunk.readableBytes()));
            if (!chunk.isReadable()) {
                chunks.remove().release();
            }
        }
        while (error.isEmpty() && chunks.size() + chunksInFlight < MAX_CHUNKS && log.contains(unrequestedOffset)) {
            try {
                request(allocator.directBuffer(CHUNK_BYTES, CHUNK_BYTES));
            } catch (OutOfMemoryError full) {
                // The next event-loop iteration tries again.
                break;
            }
        }
        return slice;
    }

    private void request(ByteBuf chunk) {
        int skipped = log.positionInChunk(unrequestedOffset);
        chunksInFlight++;
        log.read(unrequestedOffset, chunk, failure -> {
            chunksInFlight--;
            error = error.or(() -> failure);
            if (isClosed || error.isPresent()) {
                chunk.release();
            } else {
                chunks.add(chunk.skipBytes(skipped));
            }
        });
        unrequestedOffset += CHUNK_BYTES - skipped;
    }

    Optional<String> error() {
        return error;
    }

    void close() {
        isClosed = true;
        chunks.forEach(ByteBuf::release);
        chunks.clear();
    }
}
