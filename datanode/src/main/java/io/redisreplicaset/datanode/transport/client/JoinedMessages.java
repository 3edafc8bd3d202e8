package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import org.jspecify.annotations.Nullable;

/// Joins the short messages that a client gets before its next flush. A buffer for each would take several times their
/// size, for every subscriber.
final class JoinedMessages {
    private static final int MAX_BYTES = 16 * 1024;

    private @Nullable ByteBuf joined;

    int bytes() {
        return joined == null ? 0 : joined.readableBytes();
    }

    /// Copies and releases the message.
    void add(ChannelHandlerContext ctx, ByteBuf message) {
        if (bytes() + message.readableBytes() > MAX_BYTES) {
            writeTo(ctx);
        }
        if (joined == null) {
            joined = ctx.alloc().directBuffer(message.readableBytes());
        }
        joined.writeBytes(message);
        message.release();
    }

    /// Must be called before any other write, a flush or a close.
    void writeTo(ChannelHandlerContext ctx) {
        ByteBuf all = joined;
        if (all != null) {
            joined = null;
            ChannelActions.write(ctx, all);
        }
    }
}
