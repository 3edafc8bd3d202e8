package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.MessageText;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// The recent events and failovers of one replica set, newest first, in memory only. Thread-safe; the lock is held no
/// longer than it takes to copy a short list.
public final class SetJournal {
    static final int MAX_EVENTS = 30;
    static final int MAX_FAILOVERS = 10;

    /// Matches the length limit of a Kubernetes Event message.
    static final int MAX_MESSAGE_CHARS = 1_024;

    record Entry(Instant at, Reason reason, String message) {}

    private final Deque<Entry> events = new ArrayDeque<>();
    private final Deque<FailoverTimeline> failovers = new ArrayDeque<>();
    private final LagGauge lag = new LagGauge();

    public synchronized void add(Action.Emit event, Instant at) {
        String message = event.message();
        String clipped = MessageText.abbreviate(message, MAX_MESSAGE_CHARS);
        keep(events, new Entry(at, event.reason(), clipped), MAX_EVENTS);
    }

    public synchronized void add(FailoverTimeline failover) {
        keep(failovers, failover, MAX_FAILOVERS);
    }

    private static <T> void keep(Deque<T> latest, T next, int max) {
        latest.addFirst(next);
        if (latest.size() > max) {
            latest.removeLast();
        }
    }

    synchronized List<Entry> events() {
        return List.copyOf(events);
    }

    synchronized List<FailoverTimeline> failovers() {
        return List.copyOf(failovers);
    }

    LagGauge lag() {
        return lag;
    }
}
