package io.redisreplicaset.operator.sim.engine;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/// The clock, the event queue and the random generator of one run. Events of the same instant run in the order in
/// which they were scheduled, so a run depends only on its seed.
final class Timeline {
    static final long MICROSECOND = 1_000;
    static final long MS = 1_000 * MICROSECOND;
    static final long SECOND = 1_000 * MS;
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /// Far more than any run needs. Without a limit, a busy loop or a message storm would hang the test.
    private static final long MAX_EVENTS = 2_000_000;

    private record Event(long at, long order, Runnable action) {}

    private final PriorityQueue<Event> queue =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final SplittableRandom random;
    private long now;
    private long scheduled;

    Timeline(long seed) {
        random = new SplittableRandom(seed);
    }

    long now() {
        return now;
    }

    Instant instant() {
        return START.plusNanos(now);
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
        queue.add(new Event(now + Math.max(0, nanos), scheduled++, action));
    }

    void runFor(long nanos) {
        long end = now + nanos;
        for (Event next = queue.peek(); next != null && next.at() <= end; next = queue.peek()) {
            if (scheduled > MAX_EVENTS) {
                throw new AssertionError("livelock: more than " + MAX_EVENTS + " events");
            }
            queue.remove();
            now = next.at();
            next.action().run();
        }
        now = end;
    }
}
