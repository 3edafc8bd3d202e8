package io.redisreplicaset.operator;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// The pause between a background writer's requests. A writer at full speed takes a core from the servers, so a test
/// slows it down except around the event that the writes examine.
public final class Pace {
    private static final Duration SLOW = Duration.ofMillis(10);

    private final Duration fast;
    private volatile Duration current;

    /// @param fast the pause at full speed, at which the writer starts
    public Pace(Duration fast) {
        this.fast = fast;
        this.current = fast;
    }

    public Pace slowDown() {
        current = SLOW;
        return this;
    }

    public void speedUp() {
        current = fast;
    }

    public void pause() {
        LockSupport.parkNanos(current.toNanos());
    }
}
