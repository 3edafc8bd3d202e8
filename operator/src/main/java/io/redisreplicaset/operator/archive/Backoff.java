package io.redisreplicaset.operator.archive;

import java.time.Duration;

/// The delay between attempts at something that costs requests to the store. Not thread-safe.
public final class Backoff {
    /// Beyond the quick limit, a delay is at most 1/8 of those before it, so that it prolongs an outage by no more.
    private static final int WAITED_PER_DELAY = 8;

    private final Duration quickLimit;
    private final Duration limit;
    private Duration delay;
    private Duration waited = Duration.ZERO;

    /// @param quickLimit the delay doubles up to this
    /// @param limit it then grows slowly up to this
    public Backoff(Duration first, Duration quickLimit, Duration limit) {
        this.delay = first;
        this.quickLimit = quickLimit;
        this.limit = limit;
    }

    /// Counts a failed attempt, and returns the delay before the next one.
    public Duration next() {
        Duration result = delay;
        waited = waited.plus(result);
        long allowedMillis = Math.clamp(waited.toMillis() / WAITED_PER_DELAY, quickLimit.toMillis(), limit.toMillis());
        delay = Duration.ofMillis(Math.min(2 * result.toMillis(), allowedMillis));
        return result;
    }
}
