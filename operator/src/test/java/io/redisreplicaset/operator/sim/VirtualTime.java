package io.redisreplicaset.operator.sim;

import java.util.PriorityQueue;

/// The simulation's clock and event queue. Time jumps to the next event, so no thread sleeps.
///
/// Events of the same instant run in the order in which they were scheduled, so a run depends only on its seed.
public final class VirtualTime {
    static final long MS = 1_000_000L;
    static final long SECOND = 1_000 * MS;

    private record Due(long at, long order, Runnable what) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
        }
    }

    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private long now;
    private long order;

    public long now() {
        return now;
    }

    void at(long nanos, Runnable what) {
        queue.add(new Due(Math.max(now, nanos), order++, what));
    }

    public void after(long nanos, Runnable what) {
        at(now + nanos, what);
    }

    /// The time of the next event, or [Long#MAX_VALUE] if there is none.
    public long nextAt() {
        Due next = queue.peek();
        return next == null ? Long.MAX_VALUE : next.at();
    }

    public void runNext() {
        Due next = queue.remove();
        now = next.at();
        next.what().run();
    }

    /// Advances the clock without running events.
    public void idleUntil(long nanos) {
        now = Math.max(now, nanos);
    }
}
