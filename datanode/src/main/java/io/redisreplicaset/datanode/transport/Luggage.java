package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.command.Connection;
import io.redisreplicaset.datanode.command.RequestRoom;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/// What a client has with it on its way to the master: its state, and what it has sent that no master has run. All of
/// it counts in the [RequestRoom].
final class Luggage {
    private final RequestRoom room;
    private final Deque<byte[]> pieces = new ArrayDeque<>();
    private byte[] state = {};
    private long requestBytes;

    Luggage(RequestRoom room) {
        this.room = room;
    }

    /// Empty for a client that no master has served yet.
    byte[] state() {
        return state;
    }

    /// Copies bytes to the end of the state, and releases them.
    ///
    /// @return false where there is no room for them
    boolean addState(ByteBuf bytes) {
        int before = state.length;
        int count = bytes.readableBytes();
        boolean fits = before + (long) count <= Connection.MAX_STATE_BYTES && room.hasForSmall(count);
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
        room.resized(state.length, value.length);
        state = value;
    }

    boolean hasRequests() {
        return !pieces.isEmpty();
    }

    /// Copies bytes behind those that are there, and releases them.
    ///
    /// @return false where there is no room for them
    boolean add(ByteBuf bytes) {
        int count = bytes.readableBytes();
        boolean fits = count == 0 || (requestBytes + count <= Connection.MAX_CARRIED_BYTES && room.hasForSmall(count));
        while (fits && bytes.isReadable()) {
            byte[] piece = new byte[Math.min(bytes.readableBytes(), OwnerLoop.READ_BYTES)];
            bytes.readBytes(piece);
            pieces.add(piece);
            count(piece.length);
        }
        bytes.release();
        return fits;
    }

    /// Empties `earlier`: its requests go before these, and its state in the place of this one.
    void putInFront(Luggage earlier) {
        earlier.pieces.reversed().forEach(pieces::addFirst);
        count(earlier.requestBytes);
        state(earlier.state);
        earlier.clear();
    }

    /// Takes the first bytes out: as many as one read may bring.
    ByteBuf nextPiece() {
        byte[] piece = pieces.remove();
        count(-piece.length);
        return Unpooled.wrappedBuffer(piece);
    }

    /// Takes all requests out.
    ByteBuf allPieces() {
        ByteBuf all = Unpooled.wrappedBuffer(pieces.toArray(byte[][]::new));
        pieces.clear();
        count(-requestBytes);
        return all;
    }

    void clear() {
        pieces.clear();
        count(-requestBytes);
        dropState();
    }

    private void count(long change) {
        room.resized(0, change);
        requestBytes += change;
    }
}
