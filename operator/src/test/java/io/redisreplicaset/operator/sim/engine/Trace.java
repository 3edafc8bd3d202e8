package io.redisreplicaset.operator.sim.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The event log of one run, which includes the data nodes' own logs, and a count of each kind of event.
final class Trace {
    private static final int TAIL_LINES = 100;
    private static final boolean IS_PRINTED = Boolean.getBoolean("sim.trace");

    private final Timeline time;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();

    Trace(Timeline time) {
        this.time = time;
    }

    void add(String actor, String event, Object details) {
        count(event, 1);
        String line = String.format(Locale.ROOT, "%11.6f %-9s %s: %s", time.now() / 1e9, actor, event, details);
        lines.add(line);
        if (IS_PRINTED) {
            System.out.println(line);
        }
    }

    /// Counts events that are too frequent for a line each.
    void count(String event, long times) {
        counts.merge(event, times, Long::sum);
    }

    long countOf(String event) {
        return counts.getOrDefault(event, 0L);
    }

    Map<String, Long> counts() {
        return counts;
    }

    List<String> lines() {
        return lines;
    }

    String tail() {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size()));
    }
}
