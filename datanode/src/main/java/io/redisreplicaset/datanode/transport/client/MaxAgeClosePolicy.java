package io.redisreplicaset.datanode.transport.client;

import java.util.concurrent.TimeUnit;

/// Closes proxied connections by age, so that clients reconnect to the master and do not keep the extra hop forever.
///
/// ```
///   PASSES --old enough, or node shuts down-----> STOPS --all requests are answered----> closed
///      '----------------------------------- time is up: ENDS ------------------------------^
/// ```
/// Pure; all times are monotonic.
final class MaxAgeClosePolicy implements ProxyClosePolicy {
    /// The age at which a proxied connection without pending requests is closed. By then the Service routes to the
    /// master in all but the slowest clusters.
    static final long IDLE_CLOSE_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// The age at which forwarding stops even if the client always has a request in flight.
    static final long DRAIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(20);

    /// The age at which a proxied connection is closed even if the client has not read its replies.
    static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final long beganNanos;
    private long masterStayedNanos;
    private Stage stage = Stage.PASSES;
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
        return stage == Stage.PASSES;
    }

    @Override
    public Stage at(long nowNanos, boolean nodeEnds, boolean anotherIsMaster) {
        long age = nowNanos - beganNanos;
        boolean isTime = nodeEnds || age >= IDLE_CLOSE_AGE_NANOS;
        masterStayedNanos = anotherIsMaster ? masterStayedNanos : nowNanos;
        if (age >= MAX_AGE_NANOS || nowNanos - masterStayedNanos >= DrainClosePolicy.SUPERSEDED_NANOS) {
            stage = Stage.ENDS;
        } else if ((isTime && isAnswered) || age >= DRAIN_AGE_NANOS) {
            stage = Stage.STOPS;
        }
        return stage;
    }
}
