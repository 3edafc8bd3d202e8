package io.redisreplicaset.datanode.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.engine.source.SourcePorts;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.tls.SourceTls;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import java.util.Optional;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;

/// Connects to the external Redis server whose data is being imported. Uses the TLS settings configured for that
/// server, never the replica set's own.
public final class SourceNetwork implements SourcePorts.Network {
    private final MainEventLoop mainLoop;
    private final Settings settings;

    public SourceNetwork(MainEventLoop mainLoop, Settings settings) {
        this.mainLoop = mainLoop;
        this.settings = settings;
    }

    @Override
    public UpstreamConnection.Connector to(SourceAccess access) {
        Optional<SourceTls> tls = access.tls()
                .map(given -> new SourceTls(given.serverName(), given.authorities(), given.certificate(), given.key()));
        return (host, port, listener) -> {
            UpstreamChannel link = new UpstreamChannel(mainLoop, settings, listener) {
                @Override
                protected Channel newSocket() {
                    Channel channel = mainLoop.kind().client();
                    tls.ifPresent(present -> secure(channel, present.engine(port), this::close));
                    return channel;
                }
            };
            link.open(timeout -> link.connect(host, port, timeout));
            return link;
        };
    }

    private static void secure(Channel channel, SSLEngine engine, Consumer<String> failed) {
        // Handshake signatures are verified off the main thread.
        channel.pipeline().addFirst(new SslHandler(engine, Thread::startVirtualThread), new Gate(failed));
    }

    /// Reports the connection as active only after the TLS handshake. Errors caused by the peer close the connection
    /// but never stop the node.
    private static final class Gate extends ChannelInboundHandlerAdapter {
        private final Consumer<String> failed;

        Gate(Consumer<String> failed) {
            this.failed = failed;
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {}

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess()) {
                    ctx.fireChannelActive();
                } else {
                    failed.accept(PlainReason.of(handshake.cause()));
                    ChannelActions.close(ctx);
                }
            }
        }

        /// Passes decrypted data on in chunks of at most `READ_BYTES`, the most that the next handler accepts.
        /// Several TLS records that arrive together can exceed that size.
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                while (bytes.isReadable()) {
                    ctx.fireChannelRead(
                            bytes.readRetainedSlice(Math.min(bytes.readableBytes(), MainEventLoop.READ_BYTES)));
                }
            } finally {
                bytes.release();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ChannelActions.close(ctx);
        }
    }
}
