package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.engine.port.Clock;

/// A clock that advances only under the test's control.
public final class VirtualClock implements Clock {
    private long unixMillis = 1_700_000_000_000L;
    private long nanos = 5_000_000_000L;

    /// The nanoseconds by which each read advances the monotonic clock, to simulate work between reads.
    private long nanosPerRead;

    @Override
    public long unixMillis() {
        return unixMillis;
    }

    @Override
    public long nanos() {
        nanos += nanosPerRead;
        return nanos;
    }

    public void advanceMillis(long millis) {
        unixMillis += millis;
        nanos += millis * 1_000_000;
    }

    /// Shifts only the wall clock, not the monotonic clock.
    public void jumpMillis(long millis) {
        unixMillis += millis;
    }

    public void nanosPerRead(long each) {
        nanosPerRead = each;
    }
}
