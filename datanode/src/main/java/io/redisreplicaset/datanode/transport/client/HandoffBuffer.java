package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/// Buffers a client's session state and unexecuted requests until a master accepts the client. All of it counts against
/// the [QueryBufferBudget].
final class HandoffBuffer {
    private final QueryBufferBudget budget;
    private final Deque<byte[]> chunks = new ArrayDeque<>();
    private byte[] state = {};
    private long requestBytes;

    HandoffBuffer(QueryBufferBudget budget) {
        this.budget = budget;
    }

    /// The serialized session; empty if no master has served the client yet.
    byte[] state() {
        return state;
    }

    /// Appends bytes to the serialized session, and releases the buffer.
    ///
    /// @return false if they exceed the size limit or the memory budget
    boolean addState(ByteBuf bytes) {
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

    void dropState() {
        state(new byte[0]);
    }

    private void state(byte[] value) {
        budget.resized(state.length, value.length);
        state = value;
    }

    boolean hasRequests() {
        return !chunks.isEmpty();
    }

    /// Appends request bytes, and releases the buffer.
    ///
    /// @return false if they exceed the size limit or the memory budget
    boolean add(ByteBuf bytes) {
        int count = bytes.readableBytes();
        boolean fits =
                count == 0 || (requestBytes + count <= Connection.MAX_HANDOFF_BYTES && budget.hasForSmall(count));
        while (fits && bytes.isReadable()) {
            byte[] piece = new byte[Math.min(bytes.readableBytes(), MainEventLoop.READ_BYTES)];
            bytes.readBytes(piece);
            chunks.add(piece);
            count(piece.length);
        }
        bytes.release();
        return fits;
    }

    /// Moves the requests of `earlier` in front of this buffer's, adopts its session state, and empties it.
    void putInFront(HandoffBuffer earlier) {
        earlier.chunks.reversed().forEach(chunks::addFirst);
        count(earlier.requestBytes);
        state(earlier.state);
        earlier.clear();
    }

    /// Removes and returns the first chunk of request bytes, at most the size of one socket read.
    ByteBuf nextChunk() {
        byte[] piece = chunks.remove();
        count(-piece.length);
        return Unpooled.wrappedBuffer(piece);
    }

    /// Removes and returns all buffered request bytes.
    ByteBuf allChunks() {
        ByteBuf all = Unpooled.wrappedBuffer(chunks.toArray(byte[][]::new));
        chunks.clear();
        count(-requestBytes);
        return all;
    }

    void clear() {
        chunks.clear();
        count(-requestBytes);
        dropState();
    }

    private void count(long change) {
        budget.resized(0, change);
        requestBytes += change;
    }
}
