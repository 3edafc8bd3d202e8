package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.FailoverKind;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The duration of each stage of one failover or switchover. Used only for reports and metrics.
///
/// ```
///     last     declared    quorum has     new master    new master      clients are
///   response     dead        voted        is chosen     is promoted        routed
///       │─ detect ─│── fence ───│── select ───│─── promote ───│──── route ─────│
///       │──────────────────────── total ──────────────────────│
/// ```
///
/// @param from the previous master; empty if there was none
/// @param to the new master; empty if the failover was aborted
/// @param reason why the failover started
/// @param outcome why the new master was chosen, or why the failover was aborted
/// @param startedAt the end of `detect`
/// @param spans the durations of the stages that this operator process measured, in order
/// @param totalMillis [LastFailover#totalMillis] for a completed failover; may be [LastFailover#UNKNOWN]
public record FailoverTimeline(
        long epoch,
        FailoverKind kind,
        Optional<String> from,
        Optional<String> to,
        String reason,
        String outcome,
        Instant startedAt,
        List<Span> spans,
        long totalMillis) {
    private static final Pattern SPAN = Pattern.compile("(detect|fence|select|promote|route) (\\d{1,12}) ms[,;)]");

    public enum Stage {
        DETECT("The master stops responding, and the other nodes and a second witness confirm " + "that it is down."),
        FENCE("A new epoch is reserved, and the nodes promise to reject writes from older epochs."),
        SELECT("The most up-to-date node is chosen, and the choice is stored before promotion."),
        PROMOTE("The chosen node is promoted and confirms that it is master."),
        ROUTE("New client connections are routed to the new master. Not included in the total.");

        private final String sentence;

        Stage(String sentence) {
            this.sentence = sentence;
        }

        /// Returns the stage's name in metrics and Events.
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public String sentence() {
            return sentence;
        }
    }

    public record Span(Stage stage, long millis) {}

    public FailoverTimeline {
        spans = List.copyOf(spans);
    }

    public boolean isCompleted() {
        return to.isPresent();
    }

    /// Formats the timeline as a self-contained, one-line Event message.
    public String sentence() {
        String total = totalMillis == LastFailover.UNKNOWN ? "an unknown time" : totalMillis + " ms";
        return "The " + kind.words() + " of epoch " + epoch
                + from.map(" from "::concat).orElse("") + to.map(" to "::concat).orElse("") + " took " + total
                + " (" + stages() + "): " + reason;
    }

    private String stages() {
        StringBuilder text = new StringBuilder();
        for (Span span : spans) {
            if (!text.isEmpty()) {
                text.append(span.stage() == Stage.ROUTE ? "; then " : ", ");
            }
            text.append(span.stage().word()).append(' ').append(span.millis()).append(" ms");
        }
        return spans.isEmpty() ? "stages not measured" : text.toString();
    }

    /// Parses the stage durations from the output of [#sentence].
    public static List<Span> spansOf(String sentence) {
        return SPAN.matcher(sentence)
                .results()
                .map(span ->
                        new Span(Stage.valueOf(span.group(1).toUpperCase(Locale.ROOT)), Long.parseLong(span.group(2))))
                .toList();
    }
}
