package io.redisreplicaset.datanode.transport.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.sentinel.Address;
import io.redisreplicaset.datanode.sentinel.ArrivingReplies;
import io.redisreplicaset.datanode.sentinel.SentinelMachine;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.SharedReadBuffer;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A Sentinel's connections to Redis servers and to other Sentinels. `SentinelMachine` assigns each connection a
/// numeric id.
public final class SentinelLinks {
    private static final int CONNECT_TIMEOUT_MILLIS = 3000;

    /// A connection is closed when its unsent output exceeds this size. This guards against a peer that keeps
    /// replying but never reads.
    private static final int MAX_UNSENT_BYTES = 1024 * 1024;

    private final MainEventLoop mainLoop;
    private final Settings settings;
    private final Supplier<SentinelMachine> machine;
    private final Map<Long, Session> sessions = new HashMap<>();
    private final ArrivingReplies replies = new ArrivingReplies();
    private final SharedReadBuffer readBuffer = new SharedReadBuffer(MainEventLoop.READ_BYTES);
    private final RespWriter scratch = new RespWriter(512);

    /// @param machine returns the Sentinel state machine after setting its clock to the current time; called for
    ///     each network event
    public SentinelLinks(MainEventLoop mainLoop, Settings settings, Supplier<SentinelMachine> machine) {
        this.mainLoop = mainLoop;
        this.settings = settings;
        this.machine = machine;
    }

    public void resolve(String host) {
        HostResolver.resolve(
                host,
                0,
                mainLoop.tasks(),
                found -> machine.get().resolved(host, Optional.of(NetUtil.toAddressString(found.getAddress()))),
                _ -> machine.get().resolved(host, Optional.empty()));
    }

    public void connect(long connection, Address to) {
        Session session = new Session(connection);
        sessions.put(connection, session);
        HostResolver.resolve(to.host(), to.port(), mainLoop.tasks(), session::open, _ -> session.end());
    }

    /// Queues a request, which is flushed at the end of the event-loop iteration.
    public void send(long connection, List<String> words) {
        Session session = sessions.get(connection);
        if (session != null) {
            session.send(words);
        }
    }

    public void disconnect(long connection) {
        Session session = sessions.get(connection);
        if (session != null) {
            session.end();
        }
    }

    private final class Session extends ChannelInboundHandlerAdapter {
        private final long connection;
        private @Nullable ChannelHandlerContext context;

        /// The socket, kept so that it can be closed even while still connecting. Forged Sentinel hello
        /// messages could otherwise pile up any number of abandoned connection attempts.
        private @Nullable Channel channel;

        Session(long connection) {
            this.connection = connection;
        }

        void open(InetSocketAddress target) {
            Bootstrap bootstrap = new Bootstrap()
                    .group(mainLoop.eventLoop())
                    .channelFactory(mainLoop::newLink)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                    .option(ChannelOption.RECVBUF_ALLOCATOR, readBuffer)
                    .handler(this);
            InetAddress source =
                    NetUtil.createInetAddressFromIpAddressString(settings.get(Directives.BIND_SOURCE_ADDRESS));
            if (source != null) {
                bootstrap.localAddress(source, 0);
            }
            ChannelFuture connecting = bootstrap.connect(target);
            channel = connecting.channel();
            // Switch to the main thread: if file descriptors have run out, Netty reports the failure on another thread.
            ChannelActions.onFailure(connecting, () -> mainLoop.tasks().execute(this::end));
        }

        void send(List<String> words) {
            ChannelHandlerContext ctx = Objects.requireNonNull(context);
            if (ctx.channel().bytesBeforeWritable() > MAX_UNSENT_BYTES) {
                end();
                return;
            }
            scratch.clear();
            scratch.array(words.size());
            words.forEach(scratch::bulk);
            ChannelActions.write(
                    ctx, ctx.alloc().directBuffer(scratch.length()).writeBytes(scratch.buffer(), 0, scratch.length()));
            mainLoop.flushLater(ctx::flush);
        }

        void end() {
            replies.forget(connection);
            if (sessions.remove(connection) != null) {
                machine.get().disconnected(connection);
            }
            if (channel != null && channel.isRegistered()) {
                ChannelActions.close(channel);
            }
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            context = ctx;
            if (sessions.containsKey(connection) && ctx.channel().localAddress() instanceof InetSocketAddress local) {
                machine.get().connected(connection, NetUtil.toAddressString(local.getAddress()));
            } else {
                end();
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                for (RespValue reply : replies.read(connection, ByteBufUtil.getBytes(bytes))) {
                    machine.get().received(connection, reply);
                }
            } catch (RespProtocolException broken) {
                end();
            } finally {
                bytes.release();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            end();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (cause instanceof IOException) {
                end();
            } else {
                mainLoop.fail(cause);
            }
        }
    }
}
