package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Spaces out the attempts at a base, each of which makes a data node take a snapshot. A base is due again at once if
/// its upload fails, and soon if the store forgets it. Not thread-safe.
final class BasePace {
    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofMinutes(4);

    /// After this long without an attempt, the last base has evidently lasted.
    private static final Duration FORGET_AFTER = MAX_DELAY.multipliedBy(2);

    private Backoff backoff = newBackoff();
    private long dueMillis = Long.MIN_VALUE;
    private Optional<IOException> failure = Optional.empty();

    private static Backoff newBackoff() {
        return new Backoff(FIRST_DELAY, MAX_DELAY, MAX_DELAY);
    }

    /// Whether an attempt may begin.
    ///
    /// @throws IOException the last attempt's failure until the next may begin, so that it stays reported
    boolean allowsAttempt(long steadyMillis) throws IOException {
        if (steadyMillis < dueMillis && failure.isPresent()) {
            throw failure.get();
        }
        return steadyMillis >= dueMillis;
    }

    /// Notes that an attempt begins.
    void began(long steadyMillis) {
        if (steadyMillis - FORGET_AFTER.toMillis() > dueMillis) {
            backoff = newBackoff();
        }
    }

    void failed(IOException why, long steadyMillis) {
        failure = Optional.of(why);
        dueMillis = steadyMillis + backoff.next().toMillis();
    }

    /// @param wasRestorable whether the latest point could be restored without this base, so that it replaces none
    void succeeded(boolean wasRestorable, long steadyMillis) {
        failure = Optional.empty();
        backoff = wasRestorable ? newBackoff() : backoff;
        dueMillis = steadyMillis + backoff.next().toMillis();
    }
}
