package io.redisreplicaset.datanode.persistence.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Reads an RDB file synchronously, on the calling thread.
final class BlockingSnapshotReader implements SnapshotBlocks {
    private static final int BLOCK_BYTES = 64 * 1024;

    private final Path path;
    private final InputStream file;
    private boolean isOver;
    private @Nullable String failure;

    BlockingSnapshotReader(Path path, InputStream file) {
        this.path = path;
        this.file = file;
    }

    @Override
    public byte @Nullable [] next() {
        if (isOver) {
            return null;
        }
        try {
            byte[] block = file.readNBytes(BLOCK_BYTES);
            isOver = block.length < BLOCK_BYTES;
            return block;
        } catch (IOException refused) {
            failure = "can't read " + path + ": " + DiskErrorText.of(refused);
            isOver = true;
            return null;
        }
    }

    @Override
    public boolean hasBlock() {
        return !isOver;
    }

    @Override
    public boolean isOver() {
        return isOver;
    }

    @Override
    public @Nullable String failure() {
        return failure;
    }

    @Override
    public void close() {
        SystemVolume.closeQuietly(file);
    }
}
