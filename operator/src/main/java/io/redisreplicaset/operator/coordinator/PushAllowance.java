package io.redisreplicaset.operator.coordinator;

import java.time.Duration;
import java.time.Instant;

/// Limits the work that one data node's pushes cause. A virtual thread whose socket always has input never yields its
/// CPU, so an endless stream of pushes would delay the failovers of other sets. A token bucket. Thread-safe.
final class PushAllowance {
    /// Several times what a data node pushes in a failover.
    static final int MAX_BURST = 200;

    /// A healthy data node pushes once a second.
    static final Duration PER_PUSH = Duration.ofMillis(100);

    /// A new connection costs a login, and perhaps a TLS handshake.
    private static final int PUSHES_PER_CONNECTION = 20;

    private static final Duration MAX_DEBT = PER_PUSH.multipliedBy(MAX_BURST);

    /// When the bucket is full again.
    private Instant fullAt = Instant.MIN;

    /// Counts a push, and returns whether it is within the allowance.
    synchronized boolean admitsPush(Instant now) {
        boolean isAdmitted = has(1, now);
        if (isAdmitted) {
            take(1, now);
        }
        return isAdmitted;
    }

    synchronized boolean admitsConnection(Instant now) {
        return has(PUSHES_PER_CONNECTION, now);
    }

    /// Counts a connection that has succeeded. A data node that is down thus uses nothing up.
    synchronized void connected(Instant now) {
        take(PUSHES_PER_CONNECTION, now);
    }

    private boolean has(int pushes, Instant now) {
        return !fullAt.plus(PER_PUSH.multipliedBy(pushes)).isAfter(now.plus(MAX_DEBT));
    }

    private void take(int pushes, Instant now) {
        fullAt = (fullAt.isAfter(now) ? fullAt : now).plus(PER_PUSH.multipliedBy(pushes));
    }
}
