package io.redisreplicaset.testing;

import java.time.Duration;
import org.awaitility.pollinterval.PollInterval;

/// Polls often at first and then less often, because each request takes CPU time from the server that is awaited.
///
/// @param stepMillis the first interval, and the increase after each poll
public record GrowingPoll(long stepMillis) implements PollInterval {
    private static final long MAX_MILLIS = 150;

    @Override
    public Duration next(int pollCount, Duration previous) {
        return Duration.ofMillis(Math.min(stepMillis * pollCount, MAX_MILLIS));
    }
}
