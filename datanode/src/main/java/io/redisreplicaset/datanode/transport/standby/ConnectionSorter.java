package io.redisreplicaset.datanode.transport.standby;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.transport.StandbyThread;
import io.redisreplicaset.datanode.transport.client.ClientSession;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.tls.TlsInboundThrottle;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Assigns a new connection to a thread, based on its first bytes, then removes itself from the pipeline. Used on the
/// data port of a node in a replica set.
///
/// Connections from the operator and heartbeats from other nodes go to the [StandbyLoop], which can answer while the
/// main thread is busy. All others go to the main thread or an I/O thread. A connection moves only while it has no
/// client session, so no other thread can write to it meanwhile.
public final class ConnectionSorter extends ChannelInboundHandlerAdapter {
    /// A node sends this empty line before AUTH to mark a connection as one for heartbeats. AUTH alone would not
    /// show that, because replication logs in as the same user. All releases ignore an empty line.
    public static final String HEARTBEAT_PREFACE = "\r\n";

    private static final String OPERATOR = "\r\n$4\r\nAUTH\r\n$10\r\nreplicaset\r\n";
    private static final List<ByteBuf> CONTROL_OPENINGS = Stream.of(
                    "*4" + OPERATOR,
                    "*3" + OPERATOR,
                    HEARTBEAT_PREFACE + "*4\r\n$4\r\nAUTH\r\n$15\r\nreplicaset:node\r\n")
            .map(text -> Unpooled.wrappedBuffer(Ascii.bytes(text)))
            .toList();

    private final StandbyLoop standby;
    private final EventLoop home;
    private final BiConsumer<Channel, ClientSession> attach;
    private final HeldInput held;

    /// The client session, created before the first read so that a silent connection still counts as a client. It
    /// is null while the connection is on the thread that answers heartbeats.
    private @Nullable ClientSession session;

    private boolean isMoving;
    private boolean hasInputEnded;

    /// `home` is the event loop that serves the connection if it is an ordinary client: the main loop or an I/O
    /// thread.
    ///
    /// @param attach adds a client session to the channel's pipeline, once the channel is on that loop
    public ConnectionSorter(StandbyLoop standby, EventLoop home, BiConsumer<Channel, ClientSession> attach) {
        this.standby = standby;
        this.home = home;
        this.attach = attach;
        this.held = standby.newInput();
    }

    static boolean opensControlConnection(ByteBuf first) {
        for (ByteBuf opening : CONTROL_OPENINGS) {
            if (ByteBufUtil.equals(opening, 0, first, first.readerIndex(), opening.readableBytes())) {
                return true;
            }
        }
        return false;
    }

    private boolean holdsControlOpening() {
        return opensControlConnection(Unpooled.wrappedBuffer(held.peek()));
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (StandbyThread.isCurrentThread()) {
            standby.whenMainIsBack(ctx.channel(), () -> move(ctx, home));
        } else {
            attachSession(ctx);
        }
    }

    private void attachSession(ChannelHandlerContext ctx) {
        ClientSession created = standby.newSession();
        session = created;
        attach.accept(ctx.channel(), created);
        ctx.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (session != null && !opensControlConnection(bytes)) {
            ctx.pipeline().remove(this);
            ctx.fireChannelRead(bytes);
        } else if (!ctx.channel().isOpen()) {
            bytes.release();
        } else if (!held.add(bytes)) {
            ChannelActions.close(ctx);
        } else if (!isMoving) {
            sort(ctx);
        }
    }

    private void sort(ChannelHandlerContext ctx) {
        ClientSession unused = session;
        if (unused != null) {
            replaceSession(ctx, unused);
        } else if (holdsControlOpening()) {
            becomeControlConnection(ctx);
        } else {
            ctx.channel().config().setAutoRead(false);
        }
    }

    private void replaceSession(ChannelHandlerContext ctx, ClientSession unused) {
        isMoving = true;
        session = null;
        ctx.channel().config().setAutoRead(false);
        ctx.pipeline().removeLast();
        Runnable withdraw = () -> {
            if (unused.withdraw()) {
                move(ctx, standby.eventLoop());
            }
        };
        if (standby.mainLoop().eventLoop().inEventLoop()) {
            withdraw.run();
        } else {
            standby.mainLoop().inbox().putWithoutWaiting(withdraw);
        }
    }

    /// Moves the channel to another event loop. It can be called from any thread or handler, because the move runs
    /// later, as a separate task.
    private void move(ChannelHandlerContext ctx, EventLoop target) {
        ctx.executor().execute(() -> {
            Channel channel = ctx.channel();
            if (!channel.isActive() || ctx.isRemoved()) {
                return;
            }
            isMoving = true;
            channel.config().setAutoRead(false);
            TlsInboundThrottle tls = channel.pipeline().get(TlsInboundThrottle.class);
            if (tls != null && tls.isComputing()) {
                // The connection cannot change event loops yet. A worker thread is computing its TLS handshake, and
                // will deliver the result to the current loop. Retry shortly.
                Future<?> _ = ctx.executor().schedule(() -> move(ctx, target), 1, TimeUnit.MILLISECONDS);
                return;
            }
            ChannelFuture _ = channel.deregister().addListener(_ -> register(ctx, target));
        });
    }

    private void register(ChannelHandlerContext ctx, EventLoop target) {
        ChannelFuture _ = target.register(ctx.channel()).addListener(done -> {
            if (done.isSuccess()) {
                target.execute(() -> arrived(ctx));
            } else {
                held.take();
            }
        });
    }

    private void arrived(ChannelHandlerContext ctx) {
        if (!ctx.channel().isActive()) {
            return;
        }
        isMoving = false;
        boolean isControl = holdsControlOpening();
        if (isControl && !StandbyThread.isCurrentThread()) {
            move(ctx, standby.eventLoop());
            return;
        }
        ctx.channel().config().setAutoRead(!hasInputEnded);
        if (isControl) {
            becomeControlConnection(ctx);
            return;
        }
        attachSession(ctx);
        if (held.isEmpty() && !hasInputEnded) {
            return;
        }
        leave(ctx);
    }

    private void becomeControlConnection(ChannelHandlerContext ctx) {
        ctx.pipeline().addLast(new ControlConnection(standby));
        ctx.fireChannelActive();
        leave(ctx);
    }

    /// Removes this handler from the pipeline. The next handler receives the input buffered so far, followed by EOF
    /// if the client has already sent it.
    private void leave(ChannelHandlerContext ctx) {
        byte[] bytes = held.take();
        ctx.pipeline().remove(this);
        if (bytes.length > 0) {
            ctx.fireChannelRead(Unpooled.wrappedBuffer(bytes)).fireChannelReadComplete();
        }
        if (hasInputEnded) {
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        hasInputEnded |= event instanceof ChannelInputShutdownEvent;
        ctx.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        held.take();
        ctx.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (session == null) {
            standby.failed(ctx, cause);
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }
}
