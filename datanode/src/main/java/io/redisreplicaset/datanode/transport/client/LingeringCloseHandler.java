package io.redisreplicaset.datanode.transport.client;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import io.redisreplicaset.datanode.transport.ChannelActions;
import java.util.concurrent.TimeUnit;

/// Performs a lingering close of a proxied connection whose client may still be sending. Closing a socket with unread
/// bytes resets it and loses the last replies, so a client that retries would run those requests twice. This handler
/// therefore shuts down output first, and reads and discards further input.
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

    /// Starts the lingering close by replacing the connection's proxy handler. Call it after the last reply is written.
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
