package io.redisreplicaset.operator.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// One duration for each round of a benchmark.
final class Samples {
    private final List<Long> millis = new ArrayList<>();

    void add(Duration sample) {
        millis.add(sample.toMillis());
    }

    /// The upper median if the number of rounds is even.
    Duration median() {
        return Duration.ofMillis(millis.stream().sorted().toList().get(millis.size() / 2));
    }

    String verdict(Duration maxMedian) {
        return "target at most %d ms: %s"
                .formatted(maxMedian.toMillis(), median().compareTo(maxMedian) <= 0 ? "met" : "MISSED");
    }

    @Override
    public String toString() {
        return "median %d ms, worst %d ms, rounds %s".formatted(median().toMillis(), Collections.max(millis), millis);
    }
}
