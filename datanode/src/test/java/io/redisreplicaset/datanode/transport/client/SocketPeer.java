package io.redisreplicaset.datanode.transport.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;

/// A client whose input, and the FIN behind it, arrive only while the session reads.
final class SocketPeer implements SessionHandoff.Proxy {
    final ClientSession session;
    final EmbeddedChannel channel;
    final ByteBuf unsent = Unpooled.buffer();
    final ByteBuf forwarded = Unpooled.buffer();
    boolean sendsFin;

    SocketPeer(Sessions sessions, MainEventLoop loop) {
        session = new ClientSession(sessions, loop, SessionHandoff.ofMasterPort(sessions, this));
        channel = new EmbeddedChannel(session);
    }

    SocketPeer send(String... words) {
        RespWriter request = new RespWriter();
        request.request(Request.of(words));
        unsent.writeBytes(request.toBytes());
        return this;
    }

    SocketPeer sendPages(int size, int count) {
        int start = unsent.writerIndex();
        int length = send("SET", "page", "o".repeat(size)).unsent.writerIndex() - start;
        unsent.ensureWritable(length * (count - 1));
        for (int i = 1; i < count; i++) {
            unsent.writeBytes(unsent, start, length);
        }
        return this;
    }

    void transmit() {
        while (channel.isOpen() && channel.config().isAutoRead() && unsent.isReadable()) {
            channel.writeInbound(unsent.readRetainedSlice(Math.min(unsent.readableBytes(), MainEventLoop.READ_BYTES)));
        }
        if (sendsFin && !unsent.isReadable()) {
            sendsFin = false;
            channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
        session.flush();
    }

    String received() {
        StringBuilder text = new StringBuilder();
        for (ByteBuf piece = channel.readOutbound(); piece != null; piece = channel.readOutbound()) {
            text.append(piece.toString(US_ASCII));
            piece.release();
        }
        return text.toString();
    }

    @Override
    public void forward(Sessions sessions, ChannelHandlerContext ctx, HandoffBuffer buffer) {
        ByteBuf all = buffer.allChunks();
        forwarded.writeBytes(all);
        all.release();
    }

    @Override
    public void sendBack(ChannelHandlerContext ctx, HandoffBuffer buffer) {
        throw new AssertionError("no other data node forwards this client");
    }
}
