package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.Rewrite;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/// Buffers commands for propagation. It uses chunks, because growing one array by doubling would briefly take three
/// times the heap.
public final class PropagationBuffer {
    /// Slightly below 64 KiB, so that a chunk and the headers that follow it fit one span of the allocator.
    private static final int CHUNK_BYTES = 64 * 1024 - 64;

    private static final byte[] LINE_END = {'\r', '\n'};

    private final Chunks chunks;
    private final RespWriter last = new RespWriter();

    private @Nullable Request borrowed;

    /// Creates a buffer on the heap. The caller must bound its size.
    public PropagationBuffer() {
        chunks = new Chunks();
    }

    public PropagationBuffer(BufferMemory memory) {
        chunks = new Chunks(memory);
    }

    /// See [Chunks#isOverdrawn].
    public boolean isOverdrawn() {
        return chunks.isOverdrawn();
    }

    public long bytes() {
        return chunks.bytes() + last.length();
    }

    long heapBytes() {
        return chunks.heapBytes() + last.length();
    }

    /// Buffers one command for propagation.
    ///
    /// @param arguments must not be modified afterwards: large ones are retained, not copied
    public void add(byte[]... arguments) {
        add(new Rewrite(arguments));
    }

    public void add(Rewrite command) {
        requireNothingBorrowed();
        last.array(command.count());
        for (int i = 0; i < command.count(); i++) {
            Request lender = command.lenderOf(i);
            if (lender != null) {
                addArgument(lender, command.indexInRequest(i));
                continue;
            }
            byte[] argument = command.bytes(i);
            last.bulkHeader(argument.length);
            if (argument.length < CHUNK_BYTES) {
                copy(argument, 0, argument.length);
            } else {
                endChunk();
                chunks.keep(argument);
            }
            last.raw(LINE_END);
        }
    }

    public void add(Request request) {
        requireNothingBorrowed();
        if (request.rawLength() > 0) {
            copy(request.buffer(), request.rawOffset(), request.rawLength());
            return;
        }
        last.array(request.count());
        for (int i = 0; i < request.count(); i++) {
            addArgument(request, i);
        }
    }

    private void addArgument(Request request, int index) {
        last.bulkHeader(request.length(index));
        SharedBytes large = request.offHeap(index);
        if (large == null) {
            copy(request.buffer(), request.offset(index), request.length(index));
        } else {
            endChunk();
            chunks.append(large);
        }
        last.raw(LINE_END);
    }

    /// Adds a final request to the buffer. One of medium size is referenced instead of copied. A larger one
    /// becomes chunks, which the replication stream takes over.
    ///
    /// @param request must stay unchanged until [#appendTo], which must be the next call
    void addBorrowed(Request request) {
        requireNothingBorrowed();
        if (request.rawLength() < CHUNK_BYTES || request.rawLength() >= SharedBytes.MIN_BYTES) {
            add(request);
        } else {
            borrowed = request;
        }
    }

    private void requireNothingBorrowed() {
        if (borrowed != null) {
            throw new IllegalStateException(
                    "cannot add a command after addBorrowed(): it would be replicated out of order");
        }
    }

    void addBytes(byte[] bytes) {
        copy(bytes, 0, bytes.length);
    }

    /// Appends the contents of `other`, taking over its memory where possible to avoid copying. The caller must
    /// then clear `other`.
    void addAll(PropagationBuffer other) {
        if (!other.chunks.isEmpty()) {
            endChunk();
            chunks.takeFrom(other.chunks);
        }
        copy(other.last.buffer(), 0, other.last.length());
    }

    /// Removes and returns all buffered bytes. Any thread may use the result.
    public Chunks take() {
        if (last.length() > 0) {
            endChunk();
        }
        Chunks all = new Chunks();
        all.takeFrom(chunks);
        clear();
        return all;
    }

    /// Removes and returns the oldest bytes, at most `maxBytes` of them.
    public byte[] takeFirst(int maxBytes) {
        if (chunks.isEmpty()) {
            endChunk();
        }
        byte[] first = new byte[(int) Math.min(maxBytes, chunks.bytes())];
        chunks.read(first, 0, first.length);
        return first;
    }

    private void copy(byte[] bytes, int offset, int length) {
        int done = 0;
        while (length - done > CHUNK_BYTES - last.length()) {
            int count = Math.max(0, CHUNK_BYTES - last.length());
            last.raw(bytes, offset + done, count);
            done += count;
            endChunk();
        }
        last.raw(bytes, offset + done, length - done);
    }

    private void endChunk() {
        chunks.append(last.buffer(), 0, last.length());
        last.clear();
    }

    void appendTo(ReplicationStream stream) {
        if (!chunks.isEmpty()) {
            stream.append(chunks);
        }
        stream.append(last.buffer(), 0, last.length());
        if (borrowed != null) {
            stream.append(borrowed.buffer(), borrowed.rawOffset(), borrowed.rawLength());
        }
    }

    public void clear() {
        borrowed = null;
        chunks.clear();

        last.clear();
    }
}
