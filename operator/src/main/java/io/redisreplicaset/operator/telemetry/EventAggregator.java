package io.redisreplicaset.operator.telemetry;

import io.redisreplicaset.operator.api.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Aggregates Events: a repeat increments the existing Event's count instead of creating another.
///
/// A bounded LRU cache. Not thread-safe.
final class EventAggregator {
    static final int MAX_REMEMBERED = 2_048;

    /// How long after its last occurrence an Event is still updated instead of re-created. API servers delete it
    /// after an hour.
    private static final Duration LIFETIME = Duration.ofMinutes(50);

    /// The aggregation key: Events with equal subjects are merged.
    record Subject(SetReference set, Reason reason, Optional<String> node, String message) {}

    /// A Kubernetes Event, with the times of its first and last occurrence.
    ///
    /// @param name the name of the Event object
    /// @param count the number of occurrences, including this one
    record RecordedEvent(String name, Instant first, Instant last, int count) {}

    private final Map<Subject, RecordedEvent> recorded = new LinkedHashMap<>();

    /// Returns the existing Event with its count incremented, or empty if a new one must be created.
    Optional<RecordedEvent> nextOccurrence(Subject subject, Instant now) {
        RecordedEvent before = recorded.get(subject);
        if (before == null || before.last().plus(LIFETIME).isBefore(now)) {
            return Optional.empty();
        }
        return Optional.of(new RecordedEvent(before.name(), before.first(), now, before.count() + 1));
    }

    void remember(Subject subject, RecordedEvent event) {
        // Remove first, so that the map stays ordered by last occurrence.
        recorded.remove(subject);
        recorded.put(subject, event);
        if (recorded.size() > MAX_REMEMBERED) {
            recorded.remove(recorded.keySet().iterator().next());
        }
    }

    void forget(Subject subject) {
        recorded.remove(subject);
    }

    int size() {
        return recorded.size();
    }
}
