package io.redisreplicaset.datanode.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.tls.TlsContext;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/// Sets up TLS on connections and limits the resources of handshakes. Thread-safe.
///
/// ```
///   socket <-> TlsInboundThrottle <-> SslHandler <-> TlsSessionHandler <-> session or outgoing connection
/// ```
/// Key exchange and signatures run on worker threads, so that a connection storm does not block the main thread.
final class Handshakes {
    static final long DEADLINE_SECONDS = 10;

    static final String INPUT_BUDGET_ERROR = "the memory limit for incomplete TLS records is reached";

    private static final long HEAP_BYTES = HeapSize.NOMINAL_BYTES;

    /// Limits connections that wait for a handshake. Each uses about 3 KiB of heap.
    private static final int MAX_PENDING = Math.clamp(HEAP_BYTES / (32 * 1024), 1024, 16_384);

    private static final int MAX_ACTIVE = 128;

    /// The maximum number of TLS handshakes that stay open although their peer has stopped responding. Each can use
    /// about 100 KiB of heap.
    private static final int MAX_STALLED = Math.clamp(HEAP_BYTES / (1024 * 1024), 32, 4096);

    private static final long WARNING_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<TlsContext> context;
    private final NodeLog log;

    /// The threads that run the cryptography of incoming TLS handshakes. Their queue needs no limit, because each
    /// handshake adds at most one task at a time.
    private final ThreadPoolExecutor clientWorkers =
            threads("tls", Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4));

    /// A separate handshake worker, so that the node's outgoing connections do not queue behind clients.
    private final ThreadPoolExecutor linkWorkers = threads("tls-link", 1);

    /// The TLS handshake thread for connections that forward clients to the master. It is separate so that they
    /// cannot delay replication or heartbeat connections.
    private final ThreadPoolExecutor proxyWorkers = threads("tls-proxy", 1);

    private final HandshakeQueue queue = new HandshakeQueue(MAX_PENDING, MAX_ACTIVE, MAX_STALLED);
    private final TlsInputBudget inputBudget = new TlsInputBudget(HEAP_BYTES / 8);

    private long nextWarningNanos = System.nanoTime();

    Handshakes(Supplier<TlsContext> context, NodeLog log) {
        this.context = context;
        this.log = log;
    }

    private static ThreadPoolExecutor threads(String name, int count) {
        return new ThreadPoolExecutor(
                count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DefaultThreadFactory(name, true));
    }

    /// Adds TLS to an incoming connection.
    ///
    /// @param autoRead whether Netty's auto-read is enabled after the handshake
    /// @return the handler that measures how long this node spends on the handshake's cryptography
    TlsInboundThrottle secureAccepted(Channel accepted, boolean autoRead) {
        return secure(accepted, context.get().serverEngine(), clientWorkers, autoRead);
    }

    void secureLink(Channel link) {
        secure(link, context.get().clientEngine(), linkWorkers, true);
    }

    void secureProxyConnection(Channel link) {
        secure(link, context.get().clientEngine(), proxyWorkers, true);
    }

    private TlsInboundThrottle secure(Channel channel, SSLEngine engine, ThreadPoolExecutor threads, boolean autoRead) {
        TlsInboundThrottle intake = new TlsInboundThrottle(threads);
        SslHandler tls = new SslHandler(engine, intake::compute);
        boolean isLink = engine.getUseClientMode();
        // Set Netty's handshake timeout only on outgoing connections. `TlsDetectionHandler` enforces it for incoming
        // ones.
        tls.setHandshakeTimeout(isLink ? DEADLINE_SECONDS : 0, TimeUnit.SECONDS);
        tls.setCumulator((_, kept, arrived) -> {
            if (!isLink && !inputBudget.canBuffer(kept, arrived)) {
                arrived.release();
                throw new DecoderException(INPUT_BUDGET_ERROR);
            }
            return inputBudget.join(kept, arrived);
        });
        channel.pipeline().addFirst(intake, tls, new TlsSessionHandler(this, intake, engine, autoRead));
        return intake;
    }

    /// Passes input to the next handler. Some input can arrive with the first read or the TLS handshake even though
    /// reading is paused, for example while no master is known. That input has to wait in memory, so it counts
    /// against the limit for buffered TLS input.
    void deliver(ChannelHandlerContext ctx, ByteBuf bytes, boolean autoRead) {
        if (autoRead || ctx.channel().config().isAutoRead()) {
            ctx.fireChannelRead(bytes);
        } else if (inputBudget.canBuffer(Unpooled.EMPTY_BUFFER, bytes)) {
            ctx.fireChannelRead(inputBudget.join(Unpooled.EMPTY_BUFFER, bytes));
        } else {
            bytes.release();
            failed(ctx.channel(), INPUT_BUDGET_ERROR);
            ChannelActions.close(ctx.channel());
        }
    }

    Socket secureClient(Socket connected) throws IOException {
        return context.get().clientSocket(connected);
    }

    HandshakeQueue queue() {
        return queue;
    }

    TlsInputBudget inputBudget() {
        return inputBudget;
    }

    /// Logs a TLS failure. Any client can cause these, so warnings are rate-limited and the rest are logged at
    /// `verbose`.
    void failed(Channel channel, String why) {
        log.log(
                mayWarn() ? NodeLog.Level.WARNING : NodeLog.Level.VERBOSE,
                "TLS failed with " + ConnectionAddresses.of(channel).remote() + ": "
                        + why.replaceAll("\\p{Cntrl}", " "));
    }

    private synchronized boolean mayWarn() {
        long now = System.nanoTime();
        boolean isDue = now - nextWarningNanos >= 0;
        if (isDue) {
            nextWarningNanos = now + WARNING_PAUSE_NANOS;
        }
        return isDue;
    }
}
