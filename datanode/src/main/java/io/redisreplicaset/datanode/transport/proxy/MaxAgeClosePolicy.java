package io.redisreplicaset.datanode.transport.proxy;

import java.util.concurrent.TimeUnit;

/// Limits how long this node forwards a client to the master. Closing the connection makes the client reconnect,
/// directly to the master, which removes the extra hop.
///
/// ```
///   FORWARDING ---old enough, or shutdown-------> DRAINING (no new requests) --all answered--> closed
///      '------------------------------- maximum age reached: CLOSING -------------------------^
/// ```
/// This class does no I/O. All times are monotonic.
final class MaxAgeClosePolicy implements ProxyClosePolicy {
    /// After being forwarded to the master for this long, a client is disconnected as soon as it has no pending
    /// request. By then the Kubernetes Service almost always points at the master, so the client reconnects there.
    static final long IDLE_CLOSE_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// This node stops forwarding a client's requests to the master after this long, even if the client is never idle.
    static final long DRAIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(20);

    /// The age at which a proxied connection is closed even if the client has not read its replies.
    static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final long beganNanos;
    private long masterStayedNanos;
    private Stage stage = Stage.FORWARDING;
    private boolean isAnswered = true;

    MaxAgeClosePolicy(long nowNanos) {
        beganNanos = nowNanos;
        masterStayedNanos = nowNanos;
    }

    @Override
    public void onRequest() {
        isAnswered = false;
    }

    @Override
    public void onReply() {
        isAnswered = true;
    }

    @Override
    public boolean isForwarding() {
        return stage == Stage.FORWARDING;
    }

    @Override
    public Stage at(long nowNanos, boolean nodeEnds, boolean anotherIsMaster) {
        long age = nowNanos - beganNanos;
        boolean isTime = nodeEnds || age >= IDLE_CLOSE_AGE_NANOS;
        masterStayedNanos = anotherIsMaster ? masterStayedNanos : nowNanos;
        if (age >= MAX_AGE_NANOS || nowNanos - masterStayedNanos >= DrainClosePolicy.SUPERSEDED_NANOS) {
            stage = Stage.CLOSING;
        } else if ((isTime && isAnswered) || age >= DRAIN_AGE_NANOS) {
            stage = Stage.DRAINING;
        }
        return stage;
    }
}
