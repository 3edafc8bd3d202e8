package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A pool of TLS connections to the future master, opened just before a switchover. Otherwise TLS handshakes would take
/// most of the time during which writes are paused.
///
/// Pooled connections send no requests. Main thread only.
public final class PrewarmedConnections {
    /// Limits prewarmed connections, which use the target node's `maxclients` slots and CPU.
    private static final int MAX = 16;

    /// A connection that was opened ahead of a switchover is closed if it is still unused after this time. No
    /// switchover takes that long.
    private static final Duration LIFETIME = Duration.ofSeconds(10);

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
            spare.connect(host, port, LIFETIME);
            Future<?> _ = mainLoop.eventLoop().schedule(spare::discard, LIFETIME.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /// Opens `connection` on a prewarmed socket whose handshake is complete, or else on a new one.
    public void connect(OutgoingConnection connection, String host, int port, Duration timeout) {
        for (Spare spare : List.copyOf(spares)) {
            if (spare.isOpen() && spare.channel().isActive() && spare.leadsTo(host, port)) {
                spares.remove(spare);
                spare.transferTo(connection);
                return;
            }
        }
        connection.connect(host, port, timeout);
    }

    private final class Spare extends OutgoingConnection {
        private final String host;
        private final int port;

        Spare(String host, int port) {
            super(PrewarmedConnections.this.mainLoop);
            this.host = host;
            this.port = port;
        }

        boolean leadsTo(String wantedHost, int wantedPort) {
            return host.equals(wantedHost) && port == wantedPort;
        }

        /// Closes the connection, unless it has been taken for use.
        void discard() {
            close("unused");
        }

        @Override
        protected Channel newSocket() {
            return mainLoop.encryption().secureProxy(mainLoop.kind().client());
        }

        @Override
        protected void onOpen() {}

        /// Closes an unused connection that receives data. No request was sent on it, so the data can only be an error.
        @Override
        protected void onBytes(ByteBuf bytes) {
            discard();
        }

        @Override
        protected void onClosed(String why) {
            spares.remove(this);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            discard();
        }
    }
}
