package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Event;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.topology.model.FailoverTimeline;
import io.redisreplicaset.operator.topology.model.FailoverTimeline.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Formats failover and switchover Events as a timeline, with a bar for each stage. Pure.
final class FailoverText {
    private static final int BAR_COLUMNS = 50;

    /// The Event reasons in the order in which a failover emits them. Used to sort Events with equal timestamps,
    /// because timestamps are in whole seconds and most failovers take under a second.
    private static final List<String> REASONS = Stream.of(
                    Reason.MASTER_SUSPECTED,
                    Reason.FAILOVER_BLOCKED,
                    Reason.DATA_LOSS_RISK,
                    Reason.FAILOVER_STARTED,
                    Reason.SWITCHOVER_STARTED,
                    Reason.DATA_LOST,
                    Reason.FAILOVER_TARGET_SELECTED,
                    Reason.FAILOVER_ABORTED,
                    Reason.SWITCHOVER_FAILED,
                    Reason.MASTER_ELECTED,
                    Reason.FAILOVER_COMPLETED,
                    Reason.SWITCHOVER_COMPLETED,
                    Reason.FAILOVER_TIMED)
            .map(Reason::word)
            .toList();

    private record Line(String at, String reason, String message) {}

    private FailoverText() {}

    static List<String> lines(RedisReplicaSetStatus status, List<Event> events) {
        List<String> lines = new ArrayList<>();
        events.stream()
                .filter(event -> event.getReason() != null && REASONS.contains(event.getReason()))
                .flatMap(FailoverText::occurrences)
                .sorted(Comparator.comparing(Line::at).thenComparingInt(line -> REASONS.indexOf(line.reason())))
                .forEachOrdered(line -> lines.addAll(draw(line)));
        lines.add("Failovers and switchovers since the set was created: " + status.failovers());
        Optional.ofNullable(status.lastFailover()).map(StatusText::lastChange).ifPresent(lines::add);
        return lines;
    }

    /// Returns timeline lines for the first and last occurrence of an Event. Kubernetes aggregates repeats and
    /// keeps only those two timestamps.
    private static Stream<Line> occurrences(Event event) {
        return Stream.of(event.getFirstTimestamp(), event.getLastTimestamp())
                .filter(Objects::nonNull)
                .distinct()
                .map(at -> new Line(at, event.getReason(), Objects.requireNonNullElse(event.getMessage(), "")));
    }

    private static List<String> draw(Line line) {
        List<String> lines = new ArrayList<>();
        lines.add("%s  %-22s  %s".formatted(line.at(), line.reason(), line.message()));
        if (line.reason().equals(Reason.FAILOVER_TIMED.word())) {
            lines.addAll(bars(FailoverTimeline.spansOf(line.message())));
            lines.add("");
        }
        return lines;
    }

    /// Draws a waterfall chart: each bar starts where the previous one ends.
    private static List<String> bars(List<Span> spans) {
        long total = Math.max(1, spans.stream().mapToLong(Span::millis).sum());
        List<String> lines = new ArrayList<>();
        long passed = 0;
        for (Span span : spans) {
            int from = (int) (passed * BAR_COLUMNS / total);
            passed += span.millis();
            int to = (int) (passed * BAR_COLUMNS / total);
            String bar = " ".repeat(from) + (to > from ? "█".repeat(to - from) : "▏");
            lines.add("    %-8s%6s ms  %s".formatted(span.stage().word(), span.millis(), bar));
        }
        return lines;
    }
}
