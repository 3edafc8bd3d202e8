package io.redisreplicaset.datanode.transport.standby;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/// Buffers a connection's input until the main thread can process it. The buffers of all connections share one memory
/// limit. Not thread-safe.
final class HeldInput {
    /// The limit on input buffered for all connections together. Pausing reads normally keeps it far lower. But
    /// when a client half-closes, Netty reads all its remaining input anyway.
    static final long MAX_TOTAL_BYTES = 4 * 1024 * 1024;

    private static final byte[] EMPTY = {};

    private final AtomicLong totalBytes;
    private byte[] bytes = EMPTY;

    HeldInput(AtomicLong totalBytes) {
        this.totalBytes = totalBytes;
    }

    /// Appends `arrived` and releases it.
    ///
    /// @return false if the shared memory limit is reached. The bytes are then dropped, and the caller must close
    ///     the connection
    boolean add(ByteBuf arrived) {
        int count = arrived.readableBytes();
        try {
            if (totalBytes.get() + count > MAX_TOTAL_BYTES) {
                return false;
            }
            totalBytes.addAndGet(count);
            bytes = Arrays.copyOf(bytes, bytes.length + count);
            arrived.readBytes(bytes, bytes.length - count, count);
            return true;
        } finally {
            arrived.release();
        }
    }

    byte[] peek() {
        return bytes;
    }

    boolean isEmpty() {
        return bytes.length == 0;
    }

    void drop(int count) {
        totalBytes.addAndGet(-count);
        bytes = Arrays.copyOfRange(bytes, count, bytes.length);
    }

    byte[] take() {
        byte[] all = bytes;
        drop(all.length);
        return all;
    }
}
