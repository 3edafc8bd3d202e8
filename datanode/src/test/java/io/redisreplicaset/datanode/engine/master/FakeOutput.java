package io.redisreplicaset.datanode.engine.master;

import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/// A fake replica connection that records its output and can simulate a full send buffer.
final class FakeOutput implements ReplicaOutput {
    private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
    boolean isFull;
    boolean delaysSmallPackets;
    Runnable onFlush = () -> {};

    /// Returns and clears the bytes written since the last call.
    byte[] take() {
        byte[] bytes = taken.toByteArray();
        taken.reset();
        return bytes;
    }

    @Override
    public boolean canTakeMore() {
        return !isFull;
    }

    @Override
    public void write(ByteBuf bytes) {
        try {
            bytes.readBytes(taken, bytes.readableBytes());
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        } finally {
            bytes.release();
        }
    }

    @Override
    public void flush() {
        onFlush.run();
    }

    @Override
    public long pendingBytes() {
        return isFull ? 1 : 0;
    }

    @Override
    public long sentBytes() {
        return taken.size();
    }

    @Override
    public void delaysSmallPackets(boolean enabled) {
        delaysSmallPackets = enabled;
    }
}
