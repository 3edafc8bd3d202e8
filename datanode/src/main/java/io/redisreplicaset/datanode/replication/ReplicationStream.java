package io.redisreplicaset.datanode.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// The part of the replication stream that is in memory: one list of blocks shared by the backlog and all replicas.
///
/// ```
///   first retained byte                                         offset()
///        v                                                          v
///   [ block ] -> [ block ] -> [ block ] -> [ block, being filled ]
///                    ^            ^
///                 Cursor       Cursor       one per replica; pins its block and all later ones
/// ```
/// An old block is freed once the others hold `capacityBytes` and no cursor pins it. A slow replica can therefore grow
/// the backlog beyond its capacity, until it continues from disk or is disconnected. Main thread only.
public final class ReplicationStream {
    /// Smallest block; also the smallest capacity.
    public static final int MIN_BLOCK_BYTES = 16 * 1024;

    /// The maximum size of a backlog block. Block sizes are powers of two, because other sizes can take up to twice
    /// their size in Netty's buffer pool.
    private static final int MAX_BLOCK_BYTES = 128 * 1024;

    private static final int SHARED_BLOCK_BYTES = 512 * 1024;
    private static final int BLOCKS_IN_BACKLOG = 16;

    /// The maximum number of blocks freed per call, so that shrinking a huge backlog does not stall clients.
    private static final int MAX_BLOCKS_TRIMMED = 256;

    private static final class Block {
        final ByteBuf bytes;
        final long startOffset;
        int cursors;

        @Nullable
        Block next;

        Block(ByteBuf bytes, long startOffset) {
            this.bytes = bytes;
            this.startOffset = startOffset;
        }

        /// Offset of the last byte written.
        long endOffset() {
            return startOffset + bytes.readableBytes() - 1;
        }
    }

    private final ByteBufAllocator allocator;
    private long capacityBytes;
    private long offset;
    private LongConsumer offsetListener = _ -> {};
    private boolean hasBacklog;
    private @Nullable Block head;
    private @Nullable Block tail;
    private long allocatedBytes;
    private LargeWrites largeWrites = new LargeWrites();
    private Runnable beforeGrowth = () -> {};
    private Runnable beforeClear = () -> {};

    /// @param capacityBytes the minimum number of recent bytes to retain
    public ReplicationStream(ByteBufAllocator allocator, long capacityBytes) {
        this.allocator = allocator;
        capacity(capacityBytes);
    }

    /// Registers a callback that runs just before the backlog allocates more memory.
    ///
    /// @param listener may disconnect replicas and close their cursors
    public void beforeGrowth(Runnable listener) {
        beforeGrowth = listener;
    }

    /// Registers a callback that runs before the retained bytes are discarded. It may close cursors.
    public void beforeClear(Runnable listener) {
        beforeClear = listener;
    }

    public ByteBufAllocator allocator() {
        return allocator;
    }

    /// The replication offset, which is the offset of the last byte appended.
    public long offset() {
        return offset;
    }

    /// Sets the listener for changes of the replication offset.
    ///
    /// @param listener gets the offset now and after every change, before a replica can be sent the new bytes
    public void onOffset(LongConsumer listener) {
        offsetListener = listener;
        listener.accept(offset);
    }

    /// Whether the backlog is active. Without it, partial syncs are impossible and the offset does not advance.
    public boolean hasBacklog() {
        return hasBacklog;
    }

    public long capacityBytes() {
        return capacityBytes;
    }

    public void capacity(long bytes) {
        capacityBytes = Math.max(MIN_BLOCK_BYTES, bytes);
        trim();
    }

    /// Bytes of memory that the blocks hold.
    public long allocatedBytes() {
        return allocatedBytes;
    }

    /// The offsets available for a partial sync, or empty if the backlog is inactive.
    public Optional<BacklogRange> range() {
        if (!hasBacklog) {
            return Optional.empty();
        }
        return Optional.of(new BacklogRange(firstOffset(), offset));
    }

    /// The offset of the oldest byte in memory.
    public long firstOffset() {
        return head == null ? offset + 1 : head.startOffset;
    }

    /// Activates the backlog.
    public void enableBacklog() {
        hasBacklog = true;
    }

    /// Frees and deactivates the backlog. All cursors must already be closed.
    public void disableBacklog() {
        hasBacklog = false;
        release();
    }

    /// Clears the backlog and starts a different replication stream at `newOffset`. All cursors must already be closed.
    public void restartAt(long newOffset) {
        release();
        offset = newOffset;
        offsetListener.accept(offset);
    }

    private void release() {
        beforeClear.run();
        for (Block block = head; block != null; block = block.next) {
            block.bytes.release();
        }
        head = null;
        tail = null;
        allocatedBytes = 0;
        largeWrites = new LargeWrites();
    }

    /// Appends bytes to the replication stream.
    public void append(byte[] bytes, int from, int length) {
        requireBacklog();
        int at = from;
        int left = length;
        while (left > 0) {
            Block block = tail;
            if (block == null || block.bytes.writableBytes() == 0) {
                beforeGrowth.run();
                trim();
                block = addBlock(left);
            }
            int part = Math.min(left, block.bytes.writableBytes());
            block.bytes.writeBytes(bytes, at, part);
            offset += part;
            at += part;
            left -= part;
        }
        offsetListener.accept(offset);
        trim();
    }

    /// Appends one write, referring to its off-heap chunks instead of copying them. Only the last `capacityBytes` are
    /// copied: they remain in the backlog, where a reference could keep a whole value in memory.
    public void append(Chunks write) {
        requireBacklog();
        long endOffset = offset + write.bytes();
        largeWrites.add(write.bytes(), endOffset, firstOffset());
        write.writeTo(new ByteSink() {
            @Override
            public void append(byte[] bytes, int from, int length) {
                ReplicationStream.this.append(bytes, from, length);
            }

            @Override
            public void append(SharedBytes bytes) {
                int sharedLength = Math.clamp(endOffset - capacityBytes - offset, 0, bytes.length());
                refer(bytes, sharedLength);
                ByteSink.super.append(bytes.slice(sharedLength, bytes.length() - sharedLength));
            }
        });
    }

    private void refer(SharedBytes bytes, int length) {
        for (int left = length; left > 0; left -= SHARED_BLOCK_BYTES) {
            int part = Math.min(SHARED_BLOCK_BYTES, left);
            beforeGrowth.run();
            link(new Block(bytes.retainedByteBuf(length - left, part), offset + 1));
            offset += part;
            trim();
        }
    }

    /// The size of the largest write that is still in memory. A write enters the stream at once, so a reader that is
    /// behind by this much is not slow.
    public long largestWriteBytes() {
        return largeWrites.largestFrom(firstOffset());
    }

    private void requireBacklog() {
        if (!hasBacklog) {
            throw new IllegalStateException("cannot append: the replication backlog is disabled");
        }
    }

    private Block addBlock(int wanted) {
        int largest = Math.clamp(capacityBytes / BLOCKS_IN_BACKLOG, MIN_BLOCK_BYTES, MAX_BLOCK_BYTES);
        int size = Integer.highestOneBit(Math.clamp(wanted, MIN_BLOCK_BYTES, largest));
        Block block = new Block(allocator.directBuffer(size, size), offset + 1);
        link(block);
        return block;
    }

    private void link(Block block) {
        allocatedBytes += block.bytes.capacity();
        if (tail == null) {
            head = block;
        } else {
            tail.next = block;
        }
        tail = block;
    }

    private void trim() {
        for (int i = 0; i < MAX_BLOCKS_TRIMMED; i++) {
            Block oldest = head;
            if (oldest == null || oldest.next == null || oldest.cursors > 0) {
                return;
            }
            if (offset - oldest.endOffset() < capacityBytes) {
                return;
            }
            head = oldest.next;
            allocatedBytes -= oldest.bytes.capacity();
            oldest.bytes.release();
        }
    }

    /// Opens a cursor at `fromOffset`, which must be in the backlog or be the next offset to be written.
    public Cursor cursorAt(long fromOffset) {
        if (fromOffset < firstOffset() || fromOffset > offset + 1) {
            throw new IllegalArgumentException(
                    "cursor: expected " + firstOffset() + " to " + (offset + 1) + ", got " + fromOffset);
        }
        return new Cursor(fromOffset);
    }

    /// One replica's read position in the stream. Must be closed, because it pins memory.
    public final class Cursor {
        private @Nullable Block block;
        private long nextOffset;

        private Cursor(long fromOffset) {
            nextOffset = fromOffset;
            if (head == null) {
                // A cursor protects unread data by pinning a block of the backlog. The backlog is empty, so create a
                // block to pin.
                addBlock(MIN_BLOCK_BYTES);
            }
            Block candidate = head;
            while (candidate != null && candidate.next != null && fromOffset > candidate.endOffset()) {
                candidate = candidate.next;
            }
            pin(candidate);
        }

        private void pin(@Nullable Block target) {
            if (block != null) {
                block.cursors--;
            }
            block = target;
            if (target != null) {
                target.cursors++;
            }
        }

        /// The offset of the next byte to read.
        public long nextOffset() {
            return nextOffset;
        }

        /// The number of unread bytes.
        public long available() {
            return offset - nextOffset + 1;
        }

        /// Returns the next slice, which never spans blocks, or null at the end of the stream. The caller releases it.
        public @Nullable ByteBuf next() {
            return nextUpTo(offset);
        }

        /// Like `next`, but returns no bytes beyond `lastOffset`.
        public @Nullable ByteBuf nextUpTo(long lastOffset) {
            if (nextOffset > lastOffset) {
                return null;
            }
            Block current = block;
            while (current != null && nextOffset > current.endOffset()) {
                pin(current.next);
                trim();
                current = block;
            }
            if (current == null) {
                throw new IllegalStateException("offset " + nextOffset + " is not in the stream");
            }
            int index = (int) (nextOffset - current.startOffset);
            int length = (int) Math.min(current.bytes.readableBytes() - index, lastOffset - nextOffset + 1);
            nextOffset += length;
            return current.bytes.retainedSlice(index, length);
        }

        /// Unpins the cursor's blocks so that they can be freed.
        public void close() {
            pin(null);
            trim();
        }
    }
}
