package io.redisreplicaset.datanode.buffer;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A byte sequence of immutable chunks, which never needs a second copy to grow. Off-heap chunks ([SharedBytes]) are
/// retained until they are read, or [#clear] is called.
public final class Chunks implements ByteSink {
    /// This much stays on the heap, where short-lived bytes are cheapest.
    private static final int MAX_HEAP_BYTES = SharedBytes.MIN_BYTES;

    /// A shorter chunk stays on the heap too, because its off-heap handle would be about as large.
    public static final int MIN_OFF_HEAP_BYTES = 2048;

    private sealed interface Chunk {
        int length();

        /// A view that takes over the reference of this chunk.
        Chunk slice(int from, int length);

        ByteBuffer view();

        default void retain() {}

        default void release() {}
    }

    private record OnHeap(ByteBuffer bytes) implements Chunk {
        @Override
        public int length() {
            return bytes.limit();
        }

        @Override
        public Chunk slice(int from, int length) {
            return new OnHeap(bytes.slice(from, length));
        }

        @Override
        public ByteBuffer view() {
            return bytes.duplicate();
        }
    }

    private record OffHeap(SharedBytes bytes) implements Chunk {
        @Override
        public int length() {
            return bytes.length();
        }

        @Override
        public Chunk slice(int from, int length) {
            return new OffHeap(bytes.slice(from, length));
        }

        @Override
        public ByteBuffer view() {
            return bytes.asByteBuffer();
        }

        @Override
        public void retain() {
            bytes.retain();
        }

        @Override
        public void release() {
            bytes.release();
        }
    }

    private final Deque<Chunk> all = new ArrayDeque<>(2);
    private final @Nullable BufferMemory memory;
    private final int maxHeapBytes;
    private long heapBytes;
    private long totalBytes;
    private boolean isOverdrawn;

    /// Creates a sequence that copies arrays only to the heap. The caller must bound its size.
    public Chunks() {
        this(null, Integer.MAX_VALUE);
    }

    public Chunks(BufferMemory memory) {
        this(memory, MAX_HEAP_BYTES);
    }

    private Chunks(@Nullable BufferMemory memory, int maxHeapBytes) {
        this.memory = memory;
        this.maxHeapBytes = maxHeapBytes;
    }

    /// Creates a sequence that is off the heap from its start, for bytes that live long or have many readers.
    public static Chunks offHeap(BufferMemory memory) {
        return new Chunks(memory, 0);
    }

    public boolean isEmpty() {
        return totalBytes == 0;
    }

    public long bytes() {
        return totalBytes;
    }

    public long heapBytes() {
        return heapBytes;
    }

    /// Whether bytes have gone to the heap without a reservation since [#clear]. The producer should stop.
    public boolean isOverdrawn() {
        return isOverdrawn;
    }

    /// Appends an array, without copying it if it may stay on the heap. The caller must not change it afterwards.
    public void keep(byte[] bytes) {
        if (staysOnHeap(bytes.length)) {
            addOnHeap(bytes);
        } else if (!tryAppend(bytes, 0, bytes.length)) {
            isOverdrawn = true;
            addOnHeap(bytes);
        }
    }

    /// Appends a copy that cannot be refused: see [#isOverdrawn].
    @Override
    public void append(byte[] bytes, int offset, int length) {
        if (!tryAppend(bytes, offset, length)) {
            isOverdrawn = true;
            addOnHeap(Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }

    /// Appends a copy.
    ///
    /// @return false if there is no memory for it; nothing has changed then
    public boolean tryAppend(byte[] bytes, int offset, int length) {
        if (memory == null || staysOnHeap(length)) {
            addOnHeap(Arrays.copyOfRange(bytes, offset, offset + length));
            return true;
        }
        long before = totalBytes;
        for (int left = length; left > 0; left -= BufferMemory.CHUNK_BYTES) {
            SharedBytes chunk = memory.store(bytes, offset + (length - left), Math.min(left, BufferMemory.CHUNK_BYTES));
            if (chunk == null) {
                truncate(before);
                return false;
            }
            addLast(new OffHeap(chunk));
        }
        return true;
    }

    private boolean staysOnHeap(int length) {
        return memory == null || length < MIN_OFF_HEAP_BYTES || heapBytes + length <= maxHeapBytes;
    }

    private void addOnHeap(byte[] bytes) {
        if (bytes.length > 0) {
            addLast(new OnHeap(ByteBuffer.wrap(bytes)));
        }
    }

    @Override
    public void append(SharedBytes bytes) {
        if (bytes.length() > 0) {
            bytes.retain();
            addLast(new OffHeap(bytes));
        }
    }

    private void addLast(Chunk chunk) {
        all.addLast(chunk);
        count(chunk, chunk.length());
    }

    private void count(Chunk chunk, int change) {
        totalBytes += change;
        heapBytes += chunk instanceof OnHeap ? change : 0;
    }

    /// Moves all chunks of `other` to the end of this sequence.
    public void takeFrom(Chunks other) {
        other.all.forEach(this::addLast);
        other.all.clear();
        other.clear();
    }

    /// Inserts a short array, which must not change afterwards.
    public void insert(long position, byte[] bytes) {
        Deque<Chunk> rest = cutAt(position);
        addOnHeap(bytes);
        rest.forEach(this::addLast);
    }

    /// Discards the bytes from `position` on.
    public void truncate(long position) {
        cutAt(position).forEach(Chunk::release);
    }

    private Deque<Chunk> cutAt(long position) {
        Deque<Chunk> rest = new ArrayDeque<>();
        while (totalBytes > position) {
            Chunk last = all.removeLast();
            count(last, -last.length());
            int kept = (int) Math.max(0, position - totalBytes);
            if (kept > 0) {
                last.retain();
                addLast(last.slice(0, kept));
            }
            rest.addFirst(last.slice(kept, last.length() - kept));
        }
        return rest;
    }

    /// Moves up to `length` bytes from the start of the sequence to `target`, and returns their number.
    public int read(byte[] target, int offset, int length) {
        int done = 0;
        while (done < length && !isEmpty()) {
            Chunk first = all.removeFirst();
            int count = Math.min(length - done, first.length());
            first.view().get(target, offset + done, count);
            done += count;
            count(first, -count);
            if (count < first.length()) {
                all.addFirst(first.slice(count, first.length() - count));
            } else {
                first.release();
            }
        }
        return done;
    }

    public void writeTo(ByteSink sink) {
        for (Chunk chunk : all) {
            switch (chunk) {
                case OnHeap(ByteBuffer bytes) -> sink.append(bytes.array(), bytes.arrayOffset(), bytes.limit());
                case OffHeap(SharedBytes bytes) -> sink.append(bytes);
            }
        }
    }

    /// Wraps each chunk in a `ByteBuffer`, without copying. Any thread may read these buffers until [#clear] is called.
    public List<ByteBuffer> asByteBuffers() {
        List<ByteBuffer> views = new ArrayList<>(all.size());
        all.forEach(chunk -> views.add(chunk.view()));
        return views;
    }

    public void clear() {
        while (!all.isEmpty()) {
            all.removeFirst().release();
        }
        heapBytes = 0;
        totalBytes = 0;
        isOverdrawn = false;
    }
}
