package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.operator.sim.VirtualTime;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/// The [VirtualTime] and the random generator of one run.
final class Timeline {
    static final long MICROSECOND = 1_000;
    static final long MS = 1_000 * MICROSECOND;
    static final long SECOND = 1_000 * MS;
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /// Far more than any run needs. Without a limit, a busy loop or a message storm would hang the test.
    private static final long MAX_EVENTS = 2_000_000;

    private final VirtualTime clock = new VirtualTime();
    private final SplittableRandom random;
    private long scheduled;

    Timeline(long seed) {
        random = new SplittableRandom(seed);
    }

    long now() {
        return clock.now();
    }

    Instant instant() {
        return START.plusNanos(now());
    }

    /// How many events have been scheduled.
    long events() {
        return scheduled;
    }

    SplittableRandom random() {
        return random;
    }

    long between(long min, long max) {
        return random.nextLong(min, max + 1);
    }

    boolean oneIn(int cases) {
        return random.nextInt(cases) == 0;
    }

    <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void after(long nanos, Runnable action) {
        scheduled++;
        clock.after(nanos, action);
    }

    void runFor(long nanos) {
        runUntil(() -> false, nanos);
    }

    /// Runs events until the condition holds after one of them, or `maxNanos` have passed.
    void runUntil(BooleanSupplier condition, long maxNanos) {
        long end = now() + maxNanos;
        while (!condition.getAsBoolean()) {
            if (clock.nextAt() > end) {
                clock.idleUntil(end);
                return;
            }
            if (scheduled > MAX_EVENTS) {
                throw new AssertionError("livelock: more than " + MAX_EVENTS + " events");
            }
            clock.runNext();
        }
    }
}
