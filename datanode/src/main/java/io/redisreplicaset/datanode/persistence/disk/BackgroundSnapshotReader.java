package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/// Reads a snapshot file ahead on the disk thread, so that the main thread gets its blocks without waiting.
public final class BackgroundSnapshotReader implements SnapshotBlocks {
    private static final int BLOCK_BYTES = 64 * 1024;

    /// Enough read-ahead to keep the main thread busy while the disk thread waits for a CPU.
    private static final int MAX_BLOCKS_AHEAD = 64;

    private final SnapshotDisk disk;
    private final Path path;
    private final FileChannel channel;
    private final long size;
    private final Runnable hasMore;
    private final BlockingQueue<byte[]> ahead = new ArrayBlockingQueue<>(MAX_BLOCKS_AHEAD);

    /// A pool of read buffers. Newly allocated buffers would stay queued long enough to reach the JVM's old
    /// generation, and cause full GCs.
    private final BlockingQueue<byte[]> spare = new ArrayBlockingQueue<>(MAX_BLOCKS_AHEAD);

    /// Whether a read-ahead task is queued or running on the disk thread. Main thread only.
    private boolean isFilling;

    private byte[] lent = new byte[0];

    private volatile boolean isAtEnd;
    private volatile @Nullable String failure;

    /// @param hasMore called on the main thread when new blocks are available or the file has ended
    BackgroundSnapshotReader(SnapshotDisk disk, Path path, FileChannel channel, long size, Runnable hasMore) {
        this.disk = disk;
        this.path = path;
        this.channel = channel;
        this.size = size;
        this.hasMore = hasMore;
        fill();
    }

    public Path path() {
        return path;
    }

    /// The file's size when it was opened.
    public long size() {
        return size;
    }

    @Override
    public byte @Nullable [] next() {
        byte[] block = ahead.poll();
        if (block != null) {
            boolean _ = lent.length == BLOCK_BYTES && spare.offer(lent);
            lent = block;
        }
        if (!isFilling && !isAtEnd && ahead.size() <= MAX_BLOCKS_AHEAD / 2) {
            fill();
        }
        return block;
    }

    @Override
    public boolean hasBlock() {
        return !ahead.isEmpty();
    }

    @Override
    public boolean isOver() {
        return isAtEnd && ahead.isEmpty();
    }

    @Override
    public @Nullable String failure() {
        return failure;
    }

    @Override
    public void close() {
        disk.worker().execute(this::closeChannel);
    }

    private void fill() {
        isFilling = true;
        disk.worker().execute(() -> {
            readAhead();
            disk.mainThread().execute(() -> {
                isFilling = false;
                hasMore.run();
            });
        });
    }

    private void readAhead() {
        try {
            while (!isAtEnd && ahead.remainingCapacity() > 0) {
                byte[] block = Objects.requireNonNullElseGet(spare.poll(), () -> new byte[BLOCK_BYTES]);
                int length = channel.read(ByteBuffer.wrap(block));
                if (length < 0) {
                    isAtEnd = true;
                    closeChannel();
                } else {
                    ahead.add(length == BLOCK_BYTES ? block : Arrays.copyOf(block, length));
                }
            }
        } catch (IOException refused) {
            failure = "can't read " + path + ": " + DiskErrorText.of(refused);
            isAtEnd = true;
            closeChannel();
        }
    }

    private void closeChannel() {
        SystemVolume.closeQuietly(channel);
    }
}
