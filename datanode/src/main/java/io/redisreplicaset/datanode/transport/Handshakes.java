package io.redisreplicaset.datanode.transport;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.redisreplicaset.datanode.engine.NodeLog;
import io.redisreplicaset.datanode.tls.TlsContext;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/// Begins TLS on connections, and bounds what handshakes may cost. Any loop may call it.
///
/// ```
///   socket <-> TlsIntake <-> SslHandler <-> TlsGate <-> the session, or the link
/// ```
/// Keys and signatures are computed on other threads, so that a storm of clients does not hold up the owner.
final class Handshakes {
    static final long DEADLINE_SECONDS = 10;

    /// A handshake takes up to 64 KiB of the heap, and all of them together a quarter of it.
    private static final long MOST_UNFINISHED =
            Math.clamp(Runtime.getRuntime().maxMemory() / (256 * 1024), 128, 16_384);

    private static final long WARNING_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<TlsContext> context;
    private final NodeLog log;

    /// At most one task of each unfinished handshake waits in either.
    private final ThreadPoolExecutor ofClients =
            threads("tls", Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 4));

    /// The node's own links do not queue behind clients.
    private final ThreadPoolExecutor ofLinks = threads("tls-link", 1);

    /// The oldest first.
    private final SequencedSet<Doorway> unfinished = new LinkedHashSet<>();

    private long nextWarningNanos = System.nanoTime();

    Handshakes(Supplier<TlsContext> context, NodeLog log) {
        this.context = context;
        this.log = log;
    }

    private static ThreadPoolExecutor threads(String name, int count) {
        return new ThreadPoolExecutor(
                count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), new DefaultThreadFactory(name, true));
    }

    void secureAccepted(Channel accepted) {
        secure(accepted, context.get().serverEngine(), ofClients);
    }

    void secureLink(Channel link) {
        secure(link, context.get().clientEngine(), ofLinks);
    }

    private void secure(Channel channel, SSLEngine engine, ThreadPoolExecutor threads) {
        TlsIntake intake = new TlsIntake(threads);
        SslHandler tls = new SslHandler(engine, intake::compute);
        // An accepted connection has its deadline from the doorway.
        tls.setHandshakeTimeout(engine.getUseClientMode() ? DEADLINE_SECONDS : 0, TimeUnit.SECONDS);
        channel.pipeline().addFirst(intake, tls, new TlsGate(this, intake, engine));
    }

    /// Where there are too many the oldest makes room, so that those who never finish can't lock others out.
    synchronized void came(Doorway connection) {
        unfinished.add(connection);
        if (unfinished.size() > MOST_UNFINISHED) {
            unfinished.removeFirst().giveUp("more than " + MOST_UNFINISHED + " handshakes are under way");
        }
    }

    synchronized void left(Doorway connection) {
        unfinished.remove(connection);
    }

    /// Anybody can make handshakes fail, so most failures are told at the level `verbose` only.
    void failed(Channel channel, String why) {
        log.log(
                mayWarn() ? NodeLog.Level.WARNING : NodeLog.Level.VERBOSE,
                "No TLS with " + Addresses.of(channel).remote() + ": " + why.replaceAll("\\p{Cntrl}", " "));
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
