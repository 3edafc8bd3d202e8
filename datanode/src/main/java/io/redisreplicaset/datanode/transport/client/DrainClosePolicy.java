package io.redisreplicaset.datanode.transport.client;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/// Decides when to close a proxied connection that was handed off by an earlier master or uses
/// `replicaset-proxy-persistent`. It is never closed for its age, because client pools treat each close as an error.
/// When this node shuts down, each connection is closed when its client is least likely to notice:
///
/// ```
///   it sends PING         a pool is testing it, and silently picks another one
///   it is idle            it is in a pool, whose next test will find it closed
///   the deadline passes   it is in use: forwarded requests are answered, and no later request runs
/// ```
/// Pure; all times are monotonic.
final class DrainClosePolicy implements ProxyClosePolicy {
    /// A connection counts as idle after this long. It exceeds the time between a client pool's health check and the
    /// connection's use.
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// How long active connections are still proxied during shutdown. The rest of the 5-second shutdown wait is for the
    /// last replies.
    static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// How long a client may stay proxied to a node that is no longer master. A running ex-master hands its clients
    /// back to the proxy much sooner; a frozen or powered-off one never does.
    static final long SUPERSEDED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final ByteBuf PING =
            Unpooled.wrappedBuffer("*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII));

    private Stage stage = Stage.PASSES;
    private boolean hadTraffic;
    private boolean isShuttingDown;

    // These four fields hold the last time at which the connection had traffic, this node was not shutting down, the
    // proxy's target was master, and requests were being forwarded.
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
        if (isShuttingDown && stage == Stage.PASSES && ByteBufUtil.equals(request, PING)) {
            stage = Stage.STOPS;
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
        return stage == Stage.PASSES;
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
            stage = Stage.ENDS;
        } else if (isShuttingDown
                && (nowNanos - lastTrafficNanos >= IDLE_NANOS || nowNanos - nodeStayedNanos >= DRAIN_NANOS)) {
            stage = Stage.STOPS;
        }
        return stage;
    }
}
