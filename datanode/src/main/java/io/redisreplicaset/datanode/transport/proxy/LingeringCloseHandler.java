package io.redisreplicaset.datanode.transport.proxy;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import io.redisreplicaset.datanode.transport.client.IoThreadBridge;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import java.util.concurrent.TimeUnit;

/// Closes a client connection without losing its last replies: shuts down output first, then reads and discards any
/// further input. Used for clients that this node forwards to the master.
///
/// Closing a socket with unread input would send a TCP reset, which drops those replies. The client might then retry
/// requests that have already run.
final class LingeringCloseHandler extends ChannelInboundHandlerAdapter implements MasterPort.ClosingConnection {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final MasterPort port;
    private final ChannelHandlerContext context;
    private final long beganNanos;

    private LingeringCloseHandler(MasterPort port, ChannelHandlerContext proxyContext) {
        this.port = port;
        this.beganNanos = port.mainLoop().nanos();
        this.context = IoThreadBridge.replaceSession(proxyContext, this);
    }

    /// Starts closing a client connection gracefully: pending replies are sent, and further input is discarded.
    /// Replaces the connection's handler, so call it after writing the last reply.
    static void begin(MasterPort port, ChannelHandlerContext proxyContext) {
        LingeringCloseHandler closer = new LingeringCloseHandler(port, proxyContext);
        port.addClosing(closer);
        ChannelHandlerContext ctx = closer.context;
        ctx.channel().config().setAutoRead(true);
        ChannelFuture _ = ctx.writeAndFlush(ctx.alloc().buffer(0)).addListener(written -> {
            if (written.isSuccess() && ctx.channel() instanceof DuplexChannel duplex) {
                ChannelFuture _ = duplex.shutdownOutput();
            }
        });
    }

    @Override
    public void poll(long nowNanos) {
        if (nowNanos - beganNanos >= TIMEOUT_NANOS) {
            port.removeClosing(this);
            ChannelActions.closeAfterWrites(context);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ReferenceCountUtil.release(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ChannelActions.closeAfterWrites(ctx);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        port.removeClosing(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ChannelActions.close(ctx);
    }
}
