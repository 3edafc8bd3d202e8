package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.topology.model.Deadlines;
import java.time.Duration;

/// The capped exponential backoff before a crashed node is restarted.
record RestartBackoff(Duration length) {
    static final RestartBackoff NONE = new RestartBackoff(Duration.ZERO);

    private static final Duration FIRST = Duration.ofMillis(200);
    private static final Duration LONGEST = Duration.ofSeconds(10);

    /// A process that ran for this long started successfully, which resets the backoff.
    private static final Duration HEALTHY = Duration.ofSeconds(10);

    /// Returns the backoff after another exit.
    ///
    /// @param ran how long the exited process had been running
    RestartBackoff after(Duration ran) {
        boolean isFirst = length.isZero() || ran.compareTo(HEALTHY) > 0;
        return new RestartBackoff(isFirst ? FIRST : Deadlines.doubled(length, 1, LONGEST));
    }
}
