package io.redisreplicaset.datanode.linux;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Polls for work for a bounded time before a thread sleeps, unless that has recently been in vain. One thread only.
public final class BusyPoll {
    private final LongSupplier clock;
    private final long maxNanos;
    private final BooleanSupplier poll;
    private final PollBackoff backoff = new PollBackoff();

    /// @param poll looks for work without blocking, and returns whether it found any
    public BusyPoll(LongSupplier clock, long maxNanos, BooleanSupplier poll) {
        this.clock = clock;
        this.maxNanos = maxNanos;
        this.poll = poll;
    }

    /// Returns whether work was found.
    public boolean run() {
        if (!backoff.isWorthTrying()) {
            return false;
        }
        long end = clock.getAsLong() + maxNanos;
        while (!poll.getAsBoolean()) {
            if (clock.getAsLong() - end >= 0) {
                backoff.recordMiss();
                return false;
            }
        }
        backoff.recordHit();
        return true;
    }
}
