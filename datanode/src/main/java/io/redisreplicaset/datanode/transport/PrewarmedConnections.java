package io.redisreplicaset.datanode.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A pool of TLS connections to the future master, opened just before a switchover. Otherwise TLS handshakes would take
/// most of the time during which writes are paused.
///
/// Pooled connections send no requests. If none is ready, the caller opens its own. Main thread only.
public final class PrewarmedConnections {
    /// Limits prewarmed connections, which use the target node's `maxclients` slots and CPU.
    private static final int MAX = 16;

    /// A connection that was opened ahead of a switchover is closed if it is still unused after this time. No
    /// switchover takes that long.
    private static final long LIFE_SECONDS = 10;

    private final MainEventLoop mainLoop;
    private final List<Spare> spares = new ArrayList<>();

    public PrewarmedConnections(MainEventLoop mainLoop) {
        this.mainLoop = mainLoop;
    }

    /// Fills the pool with `count` connections to this address, up to the pool's maximum size. Closes pooled
    /// connections to any other address.
    public void keep(String host, int port, int count) {
        List.copyOf(spares).stream().filter(spare -> !spare.leadsTo(host, port)).forEach(Spare::discard);
        for (int lacking = Math.min(count, MAX) - spares.size(); lacking > 0; lacking--) {
            Spare spare = new Spare(host, port);
            spares.add(spare);
            HostResolver.resolve(host, port, mainLoop.tasks(), spare::connect, _ -> spare.discard());
        }
    }

    /// Takes a prewarmed connection whose handshake is complete, if there is one.
    ///
    /// @param handler receives all further events, but no `channelActive`
    /// @return the handler's context
    public Optional<ChannelHandlerContext> take(String host, int port, ChannelInboundHandlerAdapter handler) {
        for (Spare spare : List.copyOf(spares)) {
            Channel channel = spare.channel;
            if (channel != null && spare.isReady && channel.isActive() && spare.leadsTo(host, port)) {
                spares.remove(spare);
                return Optional.of(
                        channel.pipeline().replace(spare, null, handler).context(handler));
            }
        }
        return Optional.empty();
    }

    private final class Spare extends ChannelInboundHandlerAdapter {
        private final String host;
        private final int port;
        private @Nullable Channel channel;
        private boolean isReady;

        Spare(String host, int port) {
            this.host = host;
            this.port = port;
        }

        boolean leadsTo(String wantedHost, int wantedPort) {
            return host.equals(wantedHost) && port == wantedPort;
        }

        void connect(InetSocketAddress target) {
            if (!spares.contains(this)) {
                return;
            }
            ChannelFuture opening = mainLoop.dial(() ->
                            mainLoop.encryption().secureProxy(mainLoop.kind().client()))
                    .handler(this)
                    .connect(target);
            channel = opening.channel();
            ChannelActions.onFailure(opening, this::discard);
            Future<?> _ = mainLoop.eventLoop().schedule(this::discard, LIFE_SECONDS, TimeUnit.SECONDS);
        }

        /// Closes the connection, unless it has been taken for use.
        void discard() {
            if (spares.remove(this) && channel != null) {
                ChannelActions.close(channel);
            }
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            isReady = true;
        }

        /// Closes an unused connection that receives data. No request was sent on it, so the data can only be an error.
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ReferenceCountUtil.release(message);
            discard();
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            discard();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            discard();
        }
    }
}
