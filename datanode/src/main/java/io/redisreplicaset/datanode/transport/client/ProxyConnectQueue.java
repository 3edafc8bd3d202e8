package io.redisreplicaset.datanode.transport.client;

import java.util.concurrent.TimeUnit;

/// Limits concurrent proxy connection attempts to the master, and how long the other clients wait.
///
/// Pure; all times are monotonic.
final class ProxyConnectQueue {
    /// How long a client waits for a master: longer than an election takes, and than most clients wait for a reply.
    static final long NO_MASTER_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// The maximum wait of a queued client while the master is still accepting others.
    static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /// Limits concurrent proxy connection attempts, so that the master's accept queue does not overflow.
    private static final int MAX_CONNECTING = 128;

    /// Limits concurrent proxy TLS handshakes. More would delay each other on both nodes until all time out.
    private static final int MAX_CONNECTING_WITH_TLS = 8;

    private int connecting;
    private long movedNanos;

    ProxyConnectQueue(long nowNanos) {
        movedNanos = nowNanos;
    }

    boolean mayConnect(boolean hasTls) {
        return connecting < (hasTls ? MAX_CONNECTING_WITH_TLS : MAX_CONNECTING);
    }

    void connecting(int change) {
        connecting += change;
    }

    /// Records that the master accepted a client, which postpones -MASTERDOWN for the queued ones.
    void recordProgress(long nowNanos) {
        movedNanos = nowNanos;
    }

    boolean hasTimedOut(long cameNanos, long nowNanos) {
        long waited = nowNanos - cameNanos;
        return waited >= MAX_WAIT_NANOS || Math.min(waited, nowNanos - movedNanos) >= NO_MASTER_TIMEOUT_NANOS;
    }
}
