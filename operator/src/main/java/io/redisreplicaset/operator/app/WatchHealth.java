package io.redisreplicaset.operator.app;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tells a failing watch from one that is being renewed. Every informer ends its watch every five to ten minutes, and
/// counts as unhealthy until the next one has opened.
final class WatchHealth {
    /// Shorter than the readiness probe's period, so the second probe that finds a watch down fails.
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final Map<String, Instant> downSince = new HashMap<>();

    /// Records which watches are down now, and returns the sorted names of those that have stayed down.
    synchronized List<String> failing(Set<String> down, Instant now) {
        downSince.keySet().retainAll(down);
        down.forEach(name -> downSince.putIfAbsent(name, now));
        return downSince.entrySet().stream()
                .filter(watch -> !now.isBefore(watch.getValue().plus(GRACE)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
