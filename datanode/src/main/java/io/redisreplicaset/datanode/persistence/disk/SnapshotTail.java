package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Tails a [SharedSnapshotFile] for one replica, at that replica's pace. The disk thread reads ahead, so the main
/// thread consumes blocks without waiting.
///
/// The main thread allocates the blocks and the disk thread fills them. If the disk thread allocated them, it would
/// hold the pool's lock while the pool grows, which stalls the main thread for up to 30 ms on busy CPUs.
public final class SnapshotTail {
    static final int BLOCK_BYTES = 128 * 1024;
    private static final int MAX_BLOCKS_AHEAD = 8;

    private final SharedSnapshotFile file;
    private final SnapshotDisk disk;
    private final Runnable hasMore;
    private final Queue<ByteBuf> ahead = new ArrayDeque<>(MAX_BLOCKS_AHEAD);

    private long taken;
    private long position;
    private boolean isReading;
    private boolean isClosed;
    private @Nullable String failure;

    SnapshotTail(SharedSnapshotFile file, SnapshotDisk disk, Runnable hasMore) {
        this.file = file;
        this.disk = disk;
        this.hasMore = hasMore;
    }

    /// Returns the next block, which the caller must release, or null if none is ready.
    public @Nullable ByteBuf next() {
        ByteBuf block = ahead.poll();
        if (block != null) {
            taken += block.readableBytes();
        }
        readAhead();
        return block;
    }

    /// Whether the file is completely written, so that [#length] is final.
    public boolean isComplete() {
        return file.isComplete();
    }

    /// The number of bytes written to the file so far.
    public long length() {
        return file.length();
    }

    /// Whether the caller has consumed the entire file.
    public boolean isConsumed() {
        return file.isComplete() && taken == file.length();
    }

    /// The error that stopped reading early, or null.
    public @Nullable String failure() {
        return failure;
    }

    /// Stops reading and releases the buffered blocks.
    public void close() {
        if (!isClosed) {
            isClosed = true;
            ahead.forEach(ByteBuf::release);
            ahead.clear();
            disk.worker().execute(file::readerClosed);
        }
    }

    void notifyReader() {
        if (!isClosed) {
            hasMore.run();
        }
    }

    private void readAhead() {
        if (isReading || isClosed || failure != null) {
            return;
        }
        if (position < file.length() && ahead.size() <= MAX_BLOCKS_AHEAD / 2) {
            long from = position;
            List<ByteBuf> blocks = emptyBlocks();
            isReading = true;
            disk.worker().execute(() -> {
                String refusal = fill(blocks, from);
                disk.mainThread().execute(() -> receive(blocks, refusal));
            });
        }
    }

    /// Allocates buffers for the next blocks of the file, up to the read-ahead limit.
    private List<ByteBuf> emptyBlocks() {
        List<ByteBuf> blocks = new ArrayList<>();
        try {
            while (ahead.size() + blocks.size() < MAX_BLOCKS_AHEAD && position < file.length()) {
                int count = (int) Math.min(BLOCK_BYTES, file.length() - position);
                blocks.add(PooledByteBufAllocator.DEFAULT.directBuffer(count, count));
                position += count;
            }
        } catch (OutOfMemoryError full) {
            failure = "not enough memory to buffer the snapshot for replicas: " + full.getMessage();
        }
        return blocks;
    }

    /// Fills the blocks from the file. Runs on the disk thread.
    ///
    /// @return the error, or null on success
    private @Nullable String fill(List<ByteBuf> blocks, long from) {
        long at = from;
        try {
            for (ByteBuf block : blocks) {
                file.read(at, block, block.capacity());
                at += block.capacity();
            }
            return null;
        } catch (IOException refused) {
            return "can't read the snapshot for replicas: " + DiskErrorText.of(refused);
        }
    }

    private void receive(List<ByteBuf> blocks, @Nullable String refusal) {
        isReading = false;
        if (refusal != null) {
            failure = refusal;
        }
        if (isClosed || failure != null) {
            blocks.forEach(ByteBuf::release);
        } else {
            ahead.addAll(blocks);
        }
        notifyReader();
    }
}
