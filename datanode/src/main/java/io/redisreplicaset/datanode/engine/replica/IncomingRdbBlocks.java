package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.persistence.disk.SnapshotBlocks;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Queues the RDB bytes of a diskless full sync until the loader consumes them.
final class IncomingRdbBlocks implements SnapshotBlocks {
    /// The queue size at which reading from the upstream pauses.
    private static final int MAX_WAITING_BYTES = 1024 * 1024;

    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private int waitingBytes;
    private boolean isComplete;
    private boolean isClosed;

    boolean canTakeMore() {
        return waitingBytes < MAX_WAITING_BYTES;
    }

    void add(byte[] bytes, int offset, int length) {
        if (!isClosed && length > 0) {
            waiting.add(Arrays.copyOfRange(bytes, offset, offset + length));
            waitingBytes += length;
        }
    }

    /// Marks the end of the RDB transfer.
    void complete() {
        isComplete = true;
    }

    @Override
    public byte @Nullable [] next() {
        byte[] block = waiting.poll();
        waitingBytes -= block == null ? 0 : block.length;
        return block;
    }

    @Override
    public boolean hasBlock() {
        return !waiting.isEmpty();
    }

    @Override
    public boolean isOver() {
        return isComplete && waiting.isEmpty();
    }

    @Override
    public @Nullable String failure() {
        return null;
    }

    @Override
    public void close() {
        isClosed = true;
        waiting.clear();
        waitingBytes = 0;
    }
}
