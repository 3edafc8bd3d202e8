package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Adapts a byte array to the interface for reading off-heap memory, so that the same code can read both.
final class ArrayReader implements DataReader {
    private final ByteBuffer bytes;

    ArrayReader(byte[] bytes) {
        this.bytes = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public long at(int reference) {
        return 0;
    }

    @Override
    public byte getByte(long at) {
        return bytes.get((int) at);
    }

    @Override
    public short getShort(long at) {
        return bytes.getShort((int) at);
    }

    @Override
    public int getInt(long at) {
        return bytes.getInt((int) at);
    }

    @Override
    public long getLong(long at) {
        return bytes.getLong((int) at);
    }

    @Override
    public void copyOut(long from, byte[] to, int offset, int length) {
        bytes.get((int) from, to, offset, length);
    }

    @Override
    public void prefetch(int[] references, int from, int to) {
        // A heap array needs no prefetching.
    }
}
