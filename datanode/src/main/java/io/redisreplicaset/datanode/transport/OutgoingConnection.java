package io.redisreplicaset.datanode.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.resp.RespLimits;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.tls.TlsInboundThrottle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A connection that this process opens, from the DNS lookup to the close. Subclasses add the protocol. It never
/// reconnects, and all its methods and callbacks run on the main thread.
///
/// ```
///   resolving --> connecting (TCP, TLS) --> open --> closed       onOpen, onBytes…, onClosed
///       '-------------'------------------------------> closed     onClosed
/// ```
public abstract class OutgoingConnection extends ChannelInboundHandlerAdapter {
    /// The limit for a parser of small replies. It fits one socket read, plus an incomplete reply from the previous
    /// one.
    protected static final int MAX_UNPARSED_BYTES = MainEventLoop.READ_BYTES + 2 * RespLimits.MAX_LINE_BYTES;

    protected final MainEventLoop mainLoop;

    /// Set while still connecting, so that abandoned attempts do not pile up.
    private @Nullable Channel channel;

    private boolean wasOpened;
    private boolean isClosed;
    private String disconnectReason = "the connection was closed";

    protected OutgoingConnection(MainEventLoop mainLoop) {
        this.mainLoop = mainLoop;
    }

    /// Creates the socket. By default it uses TLS if replication does.
    protected Channel newSocket() {
        return mainLoop.encryption().secureOutgoing(mainLoop.kind().client(), Directives.TLS_REPLICATION);
    }

    /// Overrides socket options before connecting.
    protected void configure(Bootstrap bootstrap) {}

    protected abstract void onOpen();

    /// Handles one socket read, which the caller releases. A [RespProtocolException] closes the connection.
    protected abstract void onBytes(ByteBuf bytes);

    /// The last callback, whether or not the connection [#wasOpened].
    protected abstract void onClosed(String why);

    /// Starts connecting. The timeout covers TCP only; the DNS lookup and the TLS handshake have their own.
    public final void connect(String host, int port, Duration timeout) {
        mainLoop.resolver().resolve(host, port, mainLoop.tasks(), target -> dial(target, timeout), this::close);
    }

    private void dial(InetSocketAddress target, Duration timeout) {
        if (isClosed) {
            return;
        }
        Bootstrap bootstrap = new Bootstrap()
                .group(mainLoop.eventLoop())
                .channelFactory(this::newSocket)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE))
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.RECVBUF_ALLOCATOR, mainLoop.readBuffer())
                .handler(this);
        configure(bootstrap);
        ChannelFuture connecting = bootstrap.connect(target);
        channel = connecting.channel();
        // If file descriptors have run out, Netty reports the failure on another thread.
        ChannelActions.onFailure(
                connecting, () -> mainLoop.tasks().execute(() -> close(PlainReason.of(connecting.cause()))));
    }

    /// Passes the open socket to a connection that has none yet.
    final void transferTo(OutgoingConnection next) {
        ChannelPipeline pipeline = channel().pipeline().replace(this, null, next);
        isClosed = true;
        channel = null;
        next.channelActive(pipeline.context(next));
    }

    public final boolean wasOpened() {
        return wasOpened;
    }

    public final boolean isOpen() {
        return wasOpened && !isClosed;
    }

    public final boolean isClosed() {
        return isClosed;
    }

    public final Channel channel() {
        return Objects.requireNonNull(channel, "the connection has no socket");
    }

    /// How long this node has taken to compute its side of the TLS handshake, including the wait for a worker thread.
    protected final long handshakeComputingNanos() {
        TlsInboundThrottle tls = channel == null ? null : channel.pipeline().get(TlsInboundThrottle.class);
        return tls == null ? 0 : tls.computingNanos();
    }

    /// Queues bytes until the next flush, and takes ownership of the buffer.
    public final void write(ByteBuf bytes) {
        ChannelFuture _ = channel().write(bytes, channel().voidPromise());
    }

    public final void write(byte[] bytes, int offset, int length) {
        write(channel().alloc().directBuffer(length, length).writeBytes(bytes, offset, length));
    }

    protected final void write(RespWriter requests) {
        write(requests.buffer(), 0, requests.length());
    }

    protected final void write(List<String> command) {
        RespWriter request = new RespWriter(256);
        request.texts(command);
        write(request);
    }

    /// Closes the connection and calls [#onClosed], unless it is already closed.
    public final void close(String why) {
        if (!isClosed) {
            abandon();
            onClosed(why);
        }
    }

    /// Closes the connection without any further callback.
    public final void abandon() {
        isClosed = true;
        disconnect();
    }

    /// Closes the socket. [#onClosed] follows in a later task, so the caller's state does not change under it.
    public final void disconnect() {
        // A socket that could not be created is not registered, and closing it would throw.
        if (channel != null && channel.isRegistered()) {
            ChannelActions.close(channel);
        }
    }

    @Override
    public final void channelActive(ChannelHandlerContext ctx) {
        channel = ctx.channel();
        if (isClosed || !channel.isActive()) {
            disconnect();
        } else {
            wasOpened = true;
            onOpen();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!isClosed) {
                onBytes(bytes);
            }
        } catch (RespProtocolException invalid) {
            close("invalid reply: " + invalid.getMessage());
        } finally {
            bytes.release();
        }
    }

    @Override
    public final void channelInactive(ChannelHandlerContext ctx) {
        close(disconnectReason);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            disconnectReason = PlainReason.of(cause);
            disconnect();
        } else {
            mainLoop.fail(cause);
        }
    }
}
