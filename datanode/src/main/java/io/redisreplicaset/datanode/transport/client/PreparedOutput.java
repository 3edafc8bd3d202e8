package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.transport.tls.TlsSessionHandler;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// One client's replies in Netty buffers. Sending is a separate step, so that they can be held until enough replicas
/// have acknowledged the write.
final class PreparedOutput implements ByteSink, Connection.Outgoing {
    /// Large replies are split into buffers of this size. This avoids fragmenting Netty's buffer pool, and each
    /// buffer can be freed as soon as it is sent.
    static final int BUFFER_BYTES = BufferMemory.CHUNK_BYTES;

    private final ClientSession session;
    private final List<ByteBuf> buffers = new ArrayList<>(1);

    PreparedOutput(ClientSession session) {
        this.session = session;
    }

    @Override
    public void append(byte[] bytes, int offset, int length) {
        for (int left = length; left > 0 && !session.isClosing(); left -= BUFFER_BYTES) {
            appendPiece(bytes, offset + (length - left), Math.min(left, BUFFER_BYTES));
        }
    }

    private void appendPiece(byte[] bytes, int offset, int length) {
        if (session.reserveBuffer(length)) {
            buffers.add(session.copyToBuffer(bytes, offset, length));
        } else {
            appendUnreserved(bytes, offset, length);
        }
    }

    /// Appends at most [#BUFFER_BYTES] for which [ClientSession#reserveBuffer] has failed.
    void appendUnreserved(byte[] bytes, int offset, int length) {
        if (session.isClosing()) {
            return;
        }
        SharedBytes chunk = session.storeOutput(bytes, offset, length);
        if (chunk != null) {
            append(chunk);
            chunk.release();
        } else if (session.reserveOrClose(length)) {
            buffers.add(session.copyToBuffer(bytes, offset, length));
        }
    }

    @Override
    public void append(SharedBytes bytes) {
        if (session.isClosing()) {
            return;
        }
        boolean isTls = session.channel().pipeline().get(TlsSessionHandler.class) != null;
        int pieceBytes = isTls ? PacedWrites.TLS_WINDOW_BYTES : BUFFER_BYTES;
        // Shared bytes need only their handles, and with TLS a buffer to encrypt one piece.
        if (!session.reserveOrClose(isTls ? Math.min(bytes.length(), pieceBytes) : 0)) {
            return;
        }
        if (isTls || bytes.length() >= PacedWrites.TLS_WINDOW_BYTES) {
            PacedWrites.install(session.channel());
        }
        for (int left = bytes.length(); left > 0; left -= pieceBytes) {
            int count = Math.min(left, pieceBytes);
            session.countOutput(bytes, count);
            buffers.add(bytes.retainedByteBuf(bytes.length() - left, count, () -> session.countOutput(bytes, -count)));
        }
    }

    @Override
    public void send() {
        buffers.forEach(session::write);
    }

    @Override
    public byte[] bytes() {
        byte[] copy = new byte[buffers.stream().mapToInt(ByteBuf::readableBytes).sum()];
        ByteBuffer target = ByteBuffer.wrap(copy);
        buffers.forEach(buffer -> target.put(buffer.nioBuffer()));
        return copy;
    }

    @Override
    public void discard() {
        buffers.forEach(ByteBuf::release);
    }
}
