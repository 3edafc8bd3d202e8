package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import java.nio.channels.ClosedChannelException;
import java.util.NoSuchElementException;
import java.util.concurrent.TimeUnit;

/// Hands large output to the socket one window at a time, with an event-loop iteration between two windows. Otherwise
/// a fast reader would keep the loop writing, and TLS would encrypt a whole value into buffers at once.
///
/// Queued writes count in the channel's pending bytes, so output buffer limits see them.
public final class PacedWrites extends ChannelDuplexHandler {
    private static final int WINDOW_BYTES = 1 << 20;

    private final PendingWriteQueue queue;
    private long maxWindowBytes = WINDOW_BYTES;
    private long windowBytes;
    private boolean awaitsWindow;

    private PacedWrites(Channel channel) {
        this.queue = new PendingWriteQueue(channel);
    }

    /// Installs this handler next to TLS or the socket, below all framing and proxy handlers.
    public static void install(Channel channel) {
        ChannelPipeline pipeline = channel.pipeline();
        if (pipeline.get(PacedWrites.class) != null
                || !channel.isActive()
                || (channel instanceof DuplexChannel socket && socket.isInputShutdown())) {
            return;
        }
        ChannelHandlerContext tls = pipeline.context(TlsSessionHandler.class);
        try {
            if (tls == null) {
                pipeline.addFirst(new PacedWrites(channel));
            } else {
                pipeline.addAfter(tls.name(), null, new PacedWrites(channel));
            }
        } catch (NoSuchElementException _) {
            // An I/O thread has just closed the connection, so its writes fail and are released.
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (ctx.channel().isActive() && (!queue.isEmpty() || windowBytes >= maxWindowBytes)) {
            queue.add(message, promise);
        } else {
            pass(ctx, message, promise);
        }
    }

    private void pass(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        windowBytes += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
        ChannelFuture _ = ctx.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        if (windowBytes >= maxWindowBytes && !awaitsWindow) {
            awaitsWindow = true;
            // Send the next chunk once this one is written. Use a scheduled task, because Netty would run a plain task
            // before serving other connections.
            ChannelFuture _ = ctx.write(Unpooled.EMPTY_BUFFER).addListener(_ -> {
                var _ = ctx.executor().schedule(() -> nextWindow(ctx), 1, TimeUnit.NANOSECONDS);
            });
        }
        ctx.flush();
    }

    private void nextWindow(ChannelHandlerContext ctx) {
        awaitsWindow = false;
        windowBytes = 0;
        while (!queue.isEmpty() && windowBytes < maxWindowBytes) {
            pass(ctx, ReferenceCountUtil.retain(queue.current()), queue.remove());
        }
        flush(ctx);
    }

    /// Stops pacing and writes all queued output when the peer half-closes, as a proxy node does while still
    /// awaiting replies. Once the output of a half-closed epoll channel has drained, Netty closes it at the next
    /// write that blocks. A direct TLS client is excluded: it is about to be closed, so encrypting its output would
    /// be wasted.
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        ChannelPipeline pipeline = ctx.pipeline();
        if (event instanceof ChannelInputShutdownEvent
                && (pipeline.get(TlsSessionHandler.class) == null || pipeline.get(ProxyFrame.Writer.class) != null)) {
            maxWindowBytes = Long.MAX_VALUE;
            nextWindow(ctx);
        }
        ctx.fireUserEventTriggered(event);
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        ChannelFuture _ = ctx.close(promise);
        discard();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        discard();
    }

    private void discard() {
        while (!queue.isEmpty()) {
            ChannelPromise promise = queue.remove();
            if (!promise.isVoid()) {
                promise.tryFailure(new ClosedChannelException());
            }
        }
    }
}
