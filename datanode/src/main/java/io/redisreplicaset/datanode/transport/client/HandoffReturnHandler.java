package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.transport.ChannelActions;
import io.redisreplicaset.datanode.transport.ProxyFrame;
import java.io.IOException;

/// Returns a proxied client's session to its proxy node after this node stops being master. Proxying it onward would
/// add a hop with each switchover.
///
/// The proxy may send more requests before it learns of the handoff. All of them are returned, up to its half-close.
final class HandoffReturnHandler extends ChannelInboundHandlerAdapter implements MasterPort.ClosingConnection {
    private final MasterPort port;
    private final HandoffBuffer buffered;
    private final ChannelHandlerContext context;
    private final long beganNanos;
    private boolean requestsHaveEnded;
    private boolean isOver;

    private HandoffReturnHandler(MasterPort port, ChannelHandlerContext ofSession, HandoffBuffer buffered) {
        this.port = port;
        this.buffered = buffered;
        this.beganNanos = port.mainLoop().nanos();
        this.context = IoThreadBridge.replaceSession(ofSession, this);
    }

    /// Starts returning a client to the node that proxies it: replaces the session handler and sends the serialized
    /// session. Call it after the session's last reply.
    static void begin(MasterPort port, ChannelHandlerContext ofSession, HandoffBuffer buffered) {
        HandoffReturnHandler handler = new HandoffReturnHandler(port, ofSession, buffered);
        port.addClosing(handler);
        handler.write(ProxyFrame.STATE, Unpooled.wrappedBuffer(buffered.state()));
        handler.sendOn();
    }

    /// Times the handoff out, in case the proxy node is frozen or its client does not read replies.
    @Override
    public void poll(long nowNanos) {
        if (nowNanos - beganNanos >= MaxAgeClosePolicy.MAX_AGE_NANOS) {
            abort();
        }
    }

    private void sendOn() {
        while (!isOver && buffered.hasRequests() && context.channel().isWritable()) {
            write(ProxyFrame.REQUESTS, buffered.nextChunk());
        }
        if (isOver) {
            return;
        }
        if (requestsHaveEnded && !buffered.hasRequests()) {
            isOver = true;
            write(ProxyFrame.END, Unpooled.EMPTY_BUFFER);
            ChannelActions.closeAfterWrites(context);
            return;
        }
        if (!requestsHaveEnded) {
            context.channel().config().setAutoRead(!buffered.hasRequests());
        }
        context.flush();
    }

    private void write(ProxyFrame kind, ByteBuf bytes) {
        ChannelFuture _ = context.write(kind.of(bytes), context.voidPromise());
    }

    /// Aborts the session handoff by closing the connection. The proxy node receives no END frame, so it
    /// disconnects the client and runs none of the requests returned to it.
    private void abort() {
        isOver = true;
        ChannelActions.close(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (buffered.add((ByteBuf) message)) {
            sendOn();
        } else {
            abort();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (ctx.channel().isWritable()) {
            sendOn();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            requestsHaveEnded = true;
            sendOn();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        isOver = true;
        buffered.clear();
        port.removeClosing(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException || cause instanceof OutOfMemoryError) {
            abort();
        } else {
            port.mainLoop().fail(cause);
        }
    }
}
