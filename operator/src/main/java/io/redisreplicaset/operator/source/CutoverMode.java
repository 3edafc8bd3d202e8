package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.Arrays;
import java.util.Optional;

/// How a set took over the writes from its source, the safest way first.
public enum CutoverMode {
    SAFE(DesiredSource.SAFE, "no write was lost", ""),
    UNFENCED(
            DesiredSource.UNFENCED,
            "all of the source's data was replicated",
            "The cut-over was unfenced, so later writes to the source are missing."),
    FORCED("force", "forced", "The cut-over was forced, so writes not yet received from the source are missing.");

    private final String word;
    private final String note;
    private final String warning;

    CutoverMode(String word, String note, String warning) {
        this.word = word;
        this.note = note;
        this.warning = warning;
    }

    /// Parses the annotation `cutover`, or the mode in a data node's record.
    public static Optional<CutoverMode> of(String text) {
        return Arrays.stream(values())
                .filter(mode -> text.startsWith(mode.word))
                .findFirst();
    }

    /// The mode of a finished cut-over. A release without a record has only a note, until its next failover.
    static Optional<CutoverMode> of(SourceReport report) {
        return of(report.record().cutover())
                .or(() -> Arrays.stream(values())
                        .filter(mode -> report.note().startsWith(mode.note))
                        .findFirst());
    }

    /// The value of `status.origin.warning` after such a cut-over.
    public String warning() {
        return warning;
    }
}
