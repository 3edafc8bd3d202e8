package io.redisreplicaset.operator.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// The simulation's event log, one line per event, in fixed columns:
///
/// ```
///  seconds  actor      event       details
///    12.304 set-1      promised    epoch 3 to alpha/1
/// ```
///
/// Only the last lines are kept, and they are formatted lazily.
final class Trace {
    private static final int KEPT = 60;

    /// One trace line. `details` must be immutable.
    private record Line(long nanos, String actor, String what, List<Object> details) {
        String render() {
            String words = details.stream().map(String::valueOf).collect(Collectors.joining(" "));
            return String.format(Locale.ROOT, "%10.3f %-10s %-11s %s", nanos / 1e9, actor, what, words)
                    .stripTrailing();
        }
    }

    private final List<Line> allLines = new ArrayList<>();
    private final Line[] ring = new Line[KEPT];
    private final VirtualTime time;
    private long lines;
    private boolean keepsAll;

    Trace(VirtualTime time) {
        this.time = time;
    }

    /// From here on every line is kept.
    void keepAll() {
        keepsAll = true;
    }

    void add(String actor, String what, Object... details) {
        Line line = new Line(time.now(), actor, what, Arrays.asList(details));
        ring[(int) (lines++ % KEPT)] = line;
        if (keepsAll) {
            allLines.add(line);
        }
    }

    /// Adds a high-volume line, but only if all lines are kept: it would crowd the others out of the ring buffer.
    void addDetail(String actor, String what, Object... details) {
        if (keepsAll) {
            add(actor, what, details);
        }
    }

    /// The last lines, the oldest first.
    String tail() {
        StringBuilder text = new StringBuilder();
        for (long i = Math.max(0, lines - KEPT); i < lines; i++) {
            text.append(ring[(int) (i % KEPT)].render()).append('\n');
        }
        return text.toString();
    }

    /// Every line since [#keepAll].
    List<String> all() {
        return allLines.stream().map(Line::render).toList();
    }

    /// Removes and returns the lines since the previous call, omitting the kinds in `leftOut`.
    List<String> takeAll(Set<String> leftOut) {
        List<String> lines = allLines.stream()
                .filter(line -> !leftOut.contains(line.what()))
                .map(Line::render)
                .toList();
        allLines.clear();
        return lines;
    }
}
