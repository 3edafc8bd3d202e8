package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.persistence.disk.SnapshotBlocks;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Supplies the first `length` bytes of an in-memory snapshot in fixed-size blocks.
public final class InMemorySnapshotBlocks implements SnapshotBlocks {
    private final byte[] bytes;
    private final int length;
    private final int blockBytes;
    private int at;

    public InMemorySnapshotBlocks(byte[] bytes, int length, int blockBytes) {
        this.bytes = bytes;
        this.length = length;
        this.blockBytes = blockBytes;
    }

    InMemorySnapshotBlocks(byte[] bytes) {
        this(bytes, bytes.length, 64 * 1024);
    }

    @Override
    public byte @Nullable [] next() {
        if (isOver()) {
            return null;
        }
        int from = at;
        at = Math.min(length, at + blockBytes);
        return Arrays.copyOfRange(bytes, from, at);
    }

    @Override
    public boolean hasBlock() {
        return !isOver();
    }

    @Override
    public boolean isOver() {
        return at == length;
    }

    @Override
    public @Nullable String failure() {
        return null;
    }

    @Override
    public void close() {}
}
