package io.redisreplicaset.datanode.transport.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/// Decides when to close a client connection that this node forwards to the master long-term: after a switchover, or
/// with `replicaset-proxy-persistent`. There is no age limit, because client pools treat each close as an error.
///
/// When this node shuts down, it closes the connection when the client is least likely to notice:
///
/// ```
///   the client sends PING    a pool is testing the connection, and silently picks another one
///   the connection is idle   it is in a pool, whose next test will find it closed
///   the deadline passes      it is in use: forwarded requests are answered, and no later request runs
/// ```
/// This class does no I/O. All times are monotonic.
final class DrainClosePolicy implements ProxyClosePolicy {
    /// During shutdown, a connection is closed after this long without traffic. A shorter time could close a
    /// connection that a client pool has just health-checked and is about to use.
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// After shutdown begins, requests of active clients are still forwarded to the master for this long. Shutdown
    /// waits 5 seconds in total, which leaves time for the last replies.
    static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// A client is disconnected if this node still forwards it to the old master this long after a change of
    /// master. A running old master releases its clients much sooner, but a frozen or powered-off one never does.
    static final long SUPERSEDED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final ByteBuf PING =
            Unpooled.wrappedBuffer("*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII));

    private Stage stage = Stage.FORWARDING;
    private boolean hadTraffic;
    private boolean isShuttingDown;

    // When the connection last had traffic. Similarly, the next three fields hold the last time that:
    // - this node was not yet shutting down
    // - the node that receives the forwarded requests was still the master
    // - requests were still being forwarded
    private long lastTrafficNanos;
    private long nodeStayedNanos;
    private long masterStayedNanos;
    private long passedNanos;

    DrainClosePolicy(long nowNanos) {
        lastTrafficNanos = nowNanos;
        nodeStayedNanos = nowNanos;
        masterStayedNanos = nowNanos;
        passedNanos = nowNanos;
    }

    @Override
    public boolean stopsBefore(ByteBuf request) {
        if (isShuttingDown && stage == Stage.FORWARDING && ByteBufUtil.equals(request, PING)) {
            stage = Stage.DRAINING;
            return true;
        }
        return false;
    }

    @Override
    public void onRequest() {
        hadTraffic = true;
    }

    @Override
    public void onReply() {
        hadTraffic = true;
    }

    @Override
    public boolean isForwarding() {
        return stage == Stage.FORWARDING;
    }

    @Override
    public Stage at(long nowNanos, boolean nodeIsToEnd, boolean anotherIsMaster) {
        isShuttingDown = nodeIsToEnd;
        lastTrafficNanos = hadTraffic ? nowNanos : lastTrafficNanos;
        nodeStayedNanos = isShuttingDown ? nodeStayedNanos : nowNanos;
        masterStayedNanos = anotherIsMaster ? masterStayedNanos : nowNanos;
        passedNanos = isForwarding() ? nowNanos : passedNanos;
        hadTraffic = false;
        if (nowNanos - masterStayedNanos >= SUPERSEDED_NANOS
                || nowNanos - passedNanos >= MaxAgeClosePolicy.MAX_AGE_NANOS) {
            stage = Stage.CLOSING;
        } else if (isShuttingDown
                && (nowNanos - lastTrafficNanos >= IDLE_NANOS || nowNanos - nodeStayedNanos >= DRAIN_NANOS)) {
            stage = Stage.DRAINING;
        }
        return stage;
    }
}
