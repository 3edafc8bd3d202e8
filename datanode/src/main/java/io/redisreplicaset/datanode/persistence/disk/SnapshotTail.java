package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Reads a [SharedSnapshotFile] for one replica, at its pace, and never further than the file is written. The
/// disk's thread reads a little ahead; the owner takes block after block and never waits.
///
/// The owner hands empty blocks over, and gets them back filled. If the disk's thread took them itself, it would hold
/// the lock of the pool while that grows: on busy processors the owner waited up to 30 ms for it.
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

    /// The next bytes, which are the caller's to release; null where there are none now.
    public @Nullable ByteBuf next() {
        ByteBuf block = ahead.poll();
        if (block != null) {
            taken += block.readableBytes();
        }
        readOn();
        return block;
    }

    /// Whether the file is written to its end: [#length] is known.
    public boolean isWhole() {
        return file.isWhole();
    }

    /// Bytes that are written.
    public long length() {
        return file.length();
    }

    /// Whether the last byte was taken.
    public boolean isOver() {
        return file.isWhole() && taken == file.length();
    }

    /// Why no more comes before the end; null where that is not so.
    public @Nullable String failure() {
        return failure;
    }

    /// Nothing more is wanted of it.
    public void close() {
        if (!isClosed) {
            isClosed = true;
            ahead.forEach(ByteBuf::release);
            ahead.clear();
            disk.worker().execute(file::left);
        }
    }

    void tellReader() {
        if (!isClosed) {
            hasMore.run();
        }
    }

    private void readOn() {
        if (isReading || isClosed || failure != null) {
            return;
        }
        if (position < file.length() && ahead.size() <= MAX_BLOCKS_AHEAD / 2) {
            long from = position;
            List<ByteBuf> blocks = emptyBlocks();
            isReading = true;
            disk.worker().execute(() -> {
                String refusal = fill(blocks, from);
                disk.owner().execute(() -> receive(blocks, refusal));
            });
        }
    }

    /// One for each of the next parts of the file, as far as there is room.
    private List<ByteBuf> emptyBlocks() {
        List<ByteBuf> blocks = new ArrayList<>();
        try {
            while (ahead.size() + blocks.size() < MAX_BLOCKS_AHEAD && position < file.length()) {
                int count = (int) Math.min(BLOCK_BYTES, file.length() - position);
                blocks.add(PooledByteBufAllocator.DEFAULT.directBuffer(count, count));
                position += count;
            }
        } catch (OutOfMemoryError full) {
            failure = "there is no room for a part of the snapshot for replicas: " + full.getMessage();
        }
        return blocks;
    }

    /// On the disk's thread.
    ///
    /// @return why they could not be filled; null where they were
    private @Nullable String fill(List<ByteBuf> blocks, long from) {
        long at = from;
        try {
            for (ByteBuf block : blocks) {
                file.read(at, block, block.capacity());
                at += block.capacity();
            }
            return null;
        } catch (IOException refused) {
            return "can't read the snapshot for replicas: " + DiskReason.of(refused);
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
        tellReader();
    }
}
