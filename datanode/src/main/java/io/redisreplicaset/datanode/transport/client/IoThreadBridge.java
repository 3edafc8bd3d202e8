package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.socket.DuplexChannel;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;

/// Forwards a connection's events from one of the `IoThreads` to its session on the main thread. Writes need no such
/// bridge, because Netty moves them to the channel's thread.
public final class IoThreadBridge extends ChannelDuplexHandler {
    private interface Event {
        void dispatch() throws Exception;
    }

    private final MainEventLoop mainLoop;
    private final boolean mayWait;

    /// The handler that receives this connection's events. Accessed only on the main thread.
    private ChannelInboundHandler session;

    public IoThreadBridge(MainEventLoop mainLoop, ChannelInboundHandler session) {
        this(mainLoop, session, true);
    }

    private IoThreadBridge(MainEventLoop mainLoop, ChannelInboundHandler session, boolean mayWait) {
        this.mainLoop = mainLoop;
        this.session = session;
        this.mayWait = mayWait;
    }

    /// Creates a bridge that queues events for the main thread even when the queue is full. It is for operator and
    /// heartbeat connections ([ControlConnection]), which must never block and limit their own input.
    public static IoThreadBridge withoutWaiting(MainEventLoop mainLoop, ChannelInboundHandler session) {
        return new IoThreadBridge(mainLoop, session, false);
    }

    /// Replaces the handler that processes a connection's input. With `io-threads`, events that are already queued
    /// for the main thread also go to the new handler.
    ///
    /// @return the new handler's context
    public static ChannelHandlerContext replaceSession(ChannelHandlerContext ctx, ChannelInboundHandler next) {
        if (ctx.handler() instanceof IoThreadBridge handover) {
            handover.session = next;
            return ctx;
        }
        return ctx.pipeline().replace(ctx.handler(), null, next).context(next);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        // Make the channel cache its addresses: the socket may be closed by the time the main thread checks them.
        ConnectionAddresses _ = ConnectionAddresses.of(ctx.channel());
        enqueue(() -> session.channelActive(ctx), 0);
    }

    /// Ignores a read request if the client has closed its sending side, because the read would fail. The main
    /// thread may not know about that close yet.
    @Override
    public void read(ChannelHandlerContext ctx) {
        if (!(ctx.channel() instanceof DuplexChannel socket && socket.isInputShutdown())) {
            ctx.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf shared = (ByteBuf) message;
        byte[] bytes = ByteBufUtil.getBytes(shared);
        shared.release();
        enqueue(() -> read(ctx, bytes), bytes.length);
    }

    /// Passes input to the client session immediately, without queueing it. Main thread only.
    public void deliver(ChannelHandlerContext ctx, byte[] bytes) {
        run(() -> read(ctx, bytes));
    }

    private void read(ChannelHandlerContext ctx, byte[] bytes) throws Exception {
        session.channelRead(ctx, Unpooled.wrappedBuffer(bytes));
        session.channelReadComplete(ctx);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        enqueue(() -> session.channelWritabilityChanged(ctx), 0);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        enqueue(() -> session.userEventTriggered(ctx, event), 0);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        enqueue(() -> session.channelInactive(ctx), 0);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        enqueue(() -> session.exceptionCaught(ctx, cause), 0);
    }

    private void enqueue(Event event, int bytes) {
        if (!mayWait) {
            mainLoop.inbox().putWithoutWaiting(() -> run(event));
            return;
        }
        try {
            mainLoop.inbox().put(() -> run(event), bytes);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            mainLoop.tasks().execute(() -> mainLoop.fail(interrupted));
        }
    }

    private void run(Event event) {
        try {
            event.dispatch();
        } catch (Exception fault) {
            mainLoop.fail(fault);
        }
    }
}
