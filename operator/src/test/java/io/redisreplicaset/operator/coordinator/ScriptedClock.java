package io.redisreplicaset.operator.coordinator;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// A clock that the test advances. Any thread may read it.
final class ScriptedClock implements InstantSource {
    private volatile Instant now;
    private final Duration tick;

    private ScriptedClock(Instant start, Duration tick) {
        this.now = start;
        this.tick = tick;
    }

    static ScriptedClock at(Instant start) {
        return new ScriptedClock(start, Duration.ZERO);
    }

    /// Returns a clock that advances by `tick` on every read.
    static ScriptedClock ticking(Instant start, Duration tick) {
        return new ScriptedClock(start, tick);
    }

    @Override
    public synchronized Instant instant() {
        now = now.plus(tick);
        return now;
    }

    synchronized void advance(Duration time) {
        now = now.plus(time);
    }
}
