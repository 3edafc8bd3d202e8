package io.redisreplicaset.operator.reconcile.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// Repeats a blocking poll on a thread of its own, so that it delays no failover. Confined to the reconcile thread.
final class BackgroundPoll<T> {
    private final InstantSource clock;
    private final Runnable wake;
    private volatile Optional<T> result = Optional.empty();
    private volatile boolean isRunning;
    private volatile Instant dueAt = Instant.MIN;

    /// @param wake requests a reconcile, when a poll has ended
    BackgroundPoll(InstantSource clock, Runnable wake) {
        this.clock = clock;
        this.wake = wake;
    }

    /// Starts the poll if it is due and not running.
    ///
    /// @param pause gives the time from a result to the next poll
    void runIfDue(Supplier<T> poll, Function<T, Duration> pause) {
        if (isRunning || clock.instant().isBefore(dueAt)) {
            return;
        }
        isRunning = true;
        Thread.ofVirtual().name("poll").start(() -> {
            try {
                T latest = poll.get();
                dueAt = clock.instant().plus(pause.apply(latest));
                result = Optional.of(latest);
            } finally {
                isRunning = false;
            }
            wake.run();
        });
    }

    boolean isRunning() {
        return isRunning;
    }

    Optional<T> latest() {
        return result;
    }

    /// Forgets the result, and makes the next poll due at once.
    void reset() {
        result = Optional.empty();
        dueAt = Instant.MIN;
    }

    /// Returns when the next poll is due, but no later than `latest`.
    Instant nextReconcileAt(Instant latest) {
        return !isRunning && result.isPresent() && dueAt.isBefore(latest) ? dueAt : latest;
    }
}
