package io.redisreplicaset.datanode.buffer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A byte sequence stored as a list of immutable chunks. This avoids the extra memory that a single array needs while
/// it is resized. Off-heap chunks ([SharedBytes]) are retained until [#clear] is called.
public final class Chunks implements ByteSink {
    private sealed interface Chunk {}

    private record OnHeap(ByteBuffer bytes) implements Chunk {}

    private record OffHeap(SharedBytes bytes) implements Chunk {}

    private final List<Chunk> all = new ArrayList<>();
    private long heapBytes;
    private long sharedBytes;

    public boolean isEmpty() {
        return all.isEmpty();
    }

    public long bytes() {
        return heapBytes + sharedBytes;
    }

    public long heapBytes() {
        return heapBytes;
    }

    /// Appends an array without copying it. The caller must not change it afterwards.
    public void keep(byte[] bytes) {
        if (bytes.length > 0) {
            all.add(new OnHeap(ByteBuffer.wrap(bytes)));
            heapBytes += bytes.length;
        }
    }

    @Override
    public void append(byte[] bytes, int offset, int length) {
        keep(Arrays.copyOfRange(bytes, offset, offset + length));
    }

    @Override
    public void append(SharedBytes bytes) {
        bytes.retain();
        all.add(new OffHeap(bytes));
        sharedBytes += bytes.length();
    }

    /// Moves all chunks of `other` to the end of this sequence.
    public void takeFrom(Chunks other) {
        all.addAll(other.all);
        heapBytes += other.heapBytes;
        sharedBytes += other.sharedBytes;
        other.all.clear();
        other.clear();
    }

    public void writeTo(ByteSink sink) {
        for (int i = 0; i < all.size(); i++) {
            switch (all.get(i)) {
                case OnHeap(ByteBuffer bytes) -> sink.append(bytes.array(), bytes.arrayOffset(), bytes.limit());
                case OffHeap(SharedBytes bytes) -> sink.append(bytes);
            }
        }
    }

    /// Wraps each chunk in a `ByteBuffer`, without copying. Any thread may read these buffers until [#clear] is called.
    public List<ByteBuffer> asByteBuffers() {
        List<ByteBuffer> views = new ArrayList<>(all.size());
        for (Chunk chunk : all) {
            views.add(
                    switch (chunk) {
                        case OnHeap(ByteBuffer bytes) -> bytes.duplicate();
                        case OffHeap(SharedBytes bytes) -> bytes.asByteBuffer();
                    });
        }
        return views;
    }

    public void clear() {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i) instanceof OffHeap(SharedBytes bytes)) {
                bytes.release();
            }
        }
        all.clear();
        heapBytes = 0;
        sharedBytes = 0;
    }
}
