package io.redisreplicaset.datanode.transport;

import java.util.concurrent.TimeUnit;

/// The line of clients on their way to the master: how many are announced at once, and how long the others wait.
///
/// Pure; all times are of the monotonic clock.
final class PassageLine {
    /// How long a client waits for a master: longer than an election takes, and than most clients wait for a reply.
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// How long it waits in a line that moves.
    static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(30);

    /// More would overflow the master's queue of connections.
    private static final int MOST_ASKING = 128;

    /// More handshakes would only wait for each other, here and at the master, until all are too late together.
    private static final int MOST_ASKING_WITH_TLS = 8;

    private int asking;
    private long movedNanos;

    PassageLine(long nowNanos) {
        movedNanos = nowNanos;
    }

    boolean mayAsk(boolean hasTls) {
        return asking < (hasTls ? MOST_ASKING_WITH_TLS : MOST_ASKING);
    }

    void asking(int change) {
        asking += change;
    }

    /// The master has taken somebody, so nobody is to hear that there is none.
    void moved(long nowNanos) {
        movedNanos = nowNanos;
    }

    boolean isPatienceOver(long cameNanos, long nowNanos) {
        long waited = nowNanos - cameNanos;
        return waited >= LONGEST_NANOS || Math.min(waited, nowNanos - movedNanos) >= PATIENCE_NANOS;
    }
}
