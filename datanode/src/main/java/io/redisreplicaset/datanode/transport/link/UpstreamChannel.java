package io.redisreplicaset.datanode.transport.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.failure.PlainReason;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.PrewarmedConnections;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import io.redisreplicaset.datanode.transport.socket.ReadSwitch;
import io.redisreplicaset.datanode.transport.socket.SocketOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A replica's connection to its upstream, from DNS lookup to close. It transfers bytes without parsing them.
///
/// ```
///   resolving --> connecting --> open --> closed       callbacks: opened | failed, received…, closed
///       '------------'-----------'------> abandoned    no further callbacks
/// ```
final class UpstreamChannel implements UpstreamConnection, MainEventLoop.Unflushed {
    private static final int MILLIS_PER_SECOND = 1000;

    private final MainEventLoop mainLoop;
    private final Settings settings;
    private final Listener listener;
    private final Sockets sockets;
    private final ReadSwitch readSwitch = new ReadSwitch();
    private @Nullable Channel connecting;
    private @Nullable ChannelHandlerContext context;
    private ConnectionAddresses addresses = new ConnectionAddresses("?:0", "?:0", false);
    private boolean isAbandoned;
    private boolean isUnflushed;

    /// Creates the socket, with TLS if configured.
    interface Sockets {
        /// Creates a socket that is not connected yet.
        ///
        /// @param failed called with the error message if the connection cannot be opened
        Channel make(Consumer<String> failed);
    }

    UpstreamChannel(MainEventLoop mainLoop, Settings settings, Listener listener) {
        this(mainLoop, settings, listener, _ -> mainLoop.newLink());
    }

    UpstreamChannel(MainEventLoop mainLoop, Settings settings, Listener listener, Sockets sockets) {
        this.sockets = sockets;
        this.mainLoop = mainLoop;
        this.settings = settings;
        this.listener = listener;
    }

    void open(String host, int port) {
        if (!isAbandoned) {
            HostResolver.resolve(host, port, mainLoop.tasks(), this::connect, this::failed);
        }
    }

    /// Connects to the upstream, using a prewarmed connection if one is available.
    void open(String host, int port, PrewarmedConnections spares) {
        Handler handler = new Handler();
        Optional<ChannelHandlerContext> spare = spares.take(host, port, handler);
        if (spare.isPresent()) {
            connecting = spare.get().channel();
            SocketOptions.tune(spare.get().channel(), settings);
            handler.channelActive(spare.get());
        } else {
            open(host, port);
        }
    }

    private void connect(InetSocketAddress target) {
        if (isAbandoned) {
            return;
        }
        long timeoutSeconds = settings.getLong(Directives.REPL_TIMEOUT_SECONDS);
        String source = settings.get(Directives.BIND_SOURCE_ADDRESS);
        if (!source.isEmpty() && !NetUtil.isValidIpV4Address(source) && !NetUtil.isValidIpV6Address(source)) {
            failed("bind-source-addr '" + source + "' is not an IP address");
            return;
        }
        ChannelFuture future = new Bootstrap()
                .group(mainLoop.eventLoop())
                .channelFactory(() -> sockets.make(this::failed))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.min(timeoutSeconds * MILLIS_PER_SECOND, Integer.MAX_VALUE))
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(MainEventLoop.READ_BYTES))
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        SocketOptions.tune(channel, settings);
                        channel.pipeline().addLast(new Handler());
                    }
                })
                .connect(target, source.isEmpty() ? null : new InetSocketAddress(source, 0));
        connecting = future.channel();
        ChannelActions.onFailure(future, () -> failed(PlainReason.of(future.cause())));
    }

    private void failed(String why) {
        if (!isAbandoned) {
            isAbandoned = true;
            listener.failed(why);
        }
    }

    @Override
    public void abandon() {
        isAbandoned = true;
        close();
    }

    @Override
    public void close() {
        Channel channel = connecting;
        if (channel != null) {
            ChannelActions.close(channel);
        }
    }

    @Override
    public void closeAfterFlush() {
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            ChannelActions.closeAfterWrites(ctx);
        }
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        ChannelHandlerContext ctx = context;
        if (ctx == null || isAbandoned || length == 0) {
            return;
        }
        ByteBuf copy = ctx.alloc().directBuffer(length, length);
        copy.writeBytes(bytes, offset, length);
        ChannelActions.write(ctx, copy);
        if (!isUnflushed) {
            isUnflushed = true;
            mainLoop.flushLater(this);
        }
    }

    @Override
    public void flush() {
        isUnflushed = false;
        ChannelHandlerContext ctx = context;
        if (ctx != null && !isAbandoned) {
            ctx.flush();
        }
    }

    @Override
    public void readMore(boolean wanted, StopReason why) {
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            readSwitch.setReading(ctx.channel(), wanted, why);
        }
    }

    /// Does nothing, because replicated commands never block.
    @Override
    public void resume() {}

    @Override
    public long pendingBytes() {
        ChannelHandlerContext ctx = context;
        ChannelOutboundBuffer buffer =
                ctx == null ? null : ctx.channel().unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }

    @Override
    public String remoteAddress() {
        return addresses.remote();
    }

    @Override
    public String localAddress() {
        return addresses.local();
    }

    @Override
    public boolean isLoopback() {
        return addresses.isLoopback();
    }

    @Override
    public int descriptor() {
        ChannelHandlerContext ctx = context;
        return ctx == null ? 0 : ConnectionAddresses.descriptor(ctx.channel());
    }

    private final class Handler extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            if (isAbandoned) {
                ChannelActions.close(ctx);
                return;
            }
            context = ctx;
            addresses = ConnectionAddresses.of(ctx.channel());
            listener.opened();
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                // The received bytes always fit into `scratch`, because one socket read is limited to that array's
                // size.
                byte[] scratch = mainLoop.scratch();
                int count = bytes.readableBytes();
                bytes.readBytes(scratch, 0, count);
                if (!isAbandoned) {
                    listener.received(scratch, 0, count);
                }
            } finally {
                bytes.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            context = null;
            if (!isAbandoned) {
                isAbandoned = true;
                listener.closed();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (cause instanceof IOException) {
                ChannelActions.close(ctx);
            } else {
                mainLoop.fail(cause);
            }
        }
    }
}
