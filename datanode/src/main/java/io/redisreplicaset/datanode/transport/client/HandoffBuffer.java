package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/// Holds a client's connection state and unexecuted requests while the client is being moved to a new master. This
/// memory counts against the limit for query buffers, [QueryBufferBudget].
public final class HandoffBuffer {
    private final QueryBufferBudget budget;
    private final Deque<ByteBuf> chunks = new ArrayDeque<>();
    private byte[] state = {};
    private long requestBytes;

    public HandoffBuffer(QueryBufferBudget budget) {
        this.budget = budget;
    }

    /// The client's serialized connection state, to be restored on the new master. Empty if no master has served
    /// the client yet.
    public byte[] state() {
        return state;
    }

    /// Appends a part of the client's serialized connection state, and releases `bytes`.
    ///
    /// @return false if the state would be too large, or the memory for query buffers is used up
    public boolean addState(ByteBuf bytes) {
        int before = state.length;
        int count = bytes.readableBytes();
        boolean fits = before + (long) count <= Connection.MAX_STATE_BYTES && budget.hasForSmall(count);
        if (fits) {
            state(Arrays.copyOf(state, before + count));
            bytes.readBytes(state, before, count);
        }
        bytes.release();
        return fits;
    }

    public void dropState() {
        state(new byte[0]);
    }

    private void state(byte[] value) {
        budget.resized(state.length, value.length);
        state = value;
    }

    public boolean hasRequests() {
        return !chunks.isEmpty();
    }

    /// Buffers client requests for the next master, and releases `bytes`.
    ///
    /// @return false if this client has buffered too much, or the memory for query buffers is used up
    public boolean add(ByteBuf bytes) {
        int count = bytes.readableBytes();
        boolean fits =
                count == 0 || (requestBytes + count <= Connection.MAX_HANDOFF_BYTES && budget.hasForSmall(count));
        while (fits && bytes.isReadable()) {
            byte[] piece = new byte[Math.min(bytes.readableBytes(), MainEventLoop.READ_BYTES)];
            bytes.readBytes(piece);
            chunks.add(Unpooled.wrappedBuffer(piece));
            count(piece.length);
        }
        bytes.release();
        return fits;
    }

    /// Takes over the pieces of a [ReadAhead]. Those on disk stay there.
    void adopt(List<ByteBuf> pieces) {
        chunks.addAll(pieces);
        pieces.forEach(piece -> count(ReadAhead.heapBytesOf(piece)));
    }

    /// Moves the contents of `earlier` into this buffer. Its requests go first, and its copy of the client's
    /// connection state replaces this buffer's.
    public void putInFront(HandoffBuffer earlier) {
        earlier.chunks.reversed().forEach(chunks::addFirst);
        count(earlier.requestBytes);
        state(earlier.state);
        earlier.chunks.clear();
        earlier.clear();
    }

    /// Removes and returns the first chunk of request bytes.
    public ByteBuf nextChunk() {
        ByteBuf piece = chunks.remove();
        count(-ReadAhead.heapBytesOf(piece));
        return piece;
    }

    /// Removes and returns all buffered request bytes.
    public ByteBuf allChunks() {
        ByteBuf all = Unpooled.wrappedBuffer(chunks.toArray(ByteBuf[]::new));
        chunks.clear();
        count(-requestBytes);
        return all;
    }

    public void clear() {
        chunks.forEach(ByteBuf::release);
        chunks.clear();
        count(-requestBytes);
        dropState();
    }

    private void count(long change) {
        budget.resized(0, change);
        requestBytes += change;
    }
}
