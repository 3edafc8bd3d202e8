package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.operator.archive.Windows;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// The true times of the [History]'s writes, which bound the list that a set had at any time.
final class WriteTimes {
    private final Timeline time;
    private final Map<String, Instant> sentAt = new HashMap<>();

    /// For each set, the length that it had by each time, as its reply or its digest showed.
    private final Map<String, NavigableMap<Instant, Long>> lengths = new HashMap<>();

    WriteTimes(Timeline time) {
        this.time = time;
    }

    void sent(String element) {
        sentAt.put(element, time.instant());
    }

    void reached(SimCluster set, long length) {
        lengthsOf(set).put(time.instant(), length);
    }

    private NavigableMap<Instant, Long> lengthsOf(SimCluster set) {
        return lengths.computeIfAbsent(set.name(), _ -> new TreeMap<>(Map.of(Instant.MIN, 0L)));
    }

    /// The list must have all that the set had before `target`, and nothing that was sent after it.
    void verify(SimCluster set, Instant target, List<String> list) {
        long floor = Objects.requireNonNull(lengthsOf(set).floorEntry(target.minusMillis(Windows.PRECISION_MILLIS)))
                .getValue();
        if (list.size() < floor) {
            throw new AssertionError(target + " restores " + list.size() + " of " + floor + " writes");
        }
        for (String element : list) {
            Instant sent = Objects.requireNonNull(sentAt.get(element));
            if (sent.isAfter(target.plusMillis(Windows.PRECISION_MILLIS))) {
                throw new AssertionError(target + " restores " + element + ", which was sent at " + sent);
            }
        }
    }
}
