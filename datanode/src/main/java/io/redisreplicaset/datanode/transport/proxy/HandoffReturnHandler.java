package io.redisreplicaset.datanode.transport.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.transport.client.HandoffBuffer;
import io.redisreplicaset.datanode.transport.client.IoThreadBridge;
import io.redisreplicaset.datanode.transport.client.ProxyFrame;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import java.io.IOException;

/// Runs on a master that has stepped down, for a client that another node forwards to it. Sends the client's state back
/// to that node, which then connects to the new master. Forwarding the client from here would add a hop with each
/// switchover.
///
/// Requests that still arrive are sent back too, until that node half-closes the connection.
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

    /// Starts sending a client's state back to the node that forwards this client, because this node is no longer
    /// the master. Replaces the connection's handler, so call it after writing the last reply.
    static void begin(MasterPort port, ChannelHandlerContext ofSession, HandoffBuffer buffered) {
        HandoffReturnHandler handler = new HandoffReturnHandler(port, ofSession, buffered);
        port.addClosing(handler);
        handler.write(ProxyFrame.STATE, Unpooled.wrappedBuffer(buffered.state()));
        handler.sendOn();
    }

    /// Closes the connection if sending the client's state back to the forwarding node takes too long. That node
    /// may be frozen, or its client may not be reading replies.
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

    /// Gives up moving the client to the new master, and closes the connection. The node that forwards the client
    /// sees an incomplete transfer, so it disconnects the client and runs none of its pending requests.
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
