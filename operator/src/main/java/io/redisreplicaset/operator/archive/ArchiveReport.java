package io.redisreplicaset.operator.archive;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.MessageText;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What an archiver reports to the operator, as JSON.
///
/// @param loaded whether it has listed the store, so that the windows and flushes are known
/// @param error why the archive does not advance; empty if it does
/// @param warning what has failed besides, such as a base, a clock or the retention; empty if nothing has
/// @param progress null from an archiver of 0.4.0
@JsonIgnoreProperties(ignoreUnknown = true)
public record ArchiveReport(
        boolean loaded,
        List<Window> windows,
        List<Entry> flushes,
        String error,
        String warning,
        @Nullable Progress progress,
        List<Loss> losses) {
    /// The URL path of the report. A query `shownFrom=<Unix milliseconds>` lets retention advance up to that time.
    public static final String URL_PATH = "/archive";

    public static final String SHOWN_FROM = "shownFrom=";

    /// The URL path at which a restore reports its progress in percent.
    public static final String PROGRESS_PATH = "/restore";

    /// Begins the error of a sharded set whose streams are archived, but whose cuts are refused.
    public static final String NO_CUT = "no consistent cut: ";

    private static final int MAX_TEXT_CHARS = 2048;
    private static final int MAX_WORD_CHARS = 64;

    private static final JsonMapper JSON = new JsonMapper();

    /// An archiver of 0.4.0 reports no losses.
    public ArchiveReport {
        losses = Objects.requireNonNullElse(losses, List.of());
    }

    /// The archiver's own measurements, which no wall clock affects.
    ///
    /// @param lagMillis the age of the latest time whose data can be restored, or of a failing store's last
    ///     answer; null if nothing can be restored
    /// @param upMillis the time since the archiver started
    /// @param reshardedMillis the time of the latest cut before which slots have moved; 0 if none is known
    /// @param idleUntilMillis the set has had no write between the end of the windows and this time; 0 if unknown
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Progress(@Nullable Long lagMillis, long upMillis, long reshardedMillis, long idleUntilMillis) {}

    /// One flush.
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Entry(String id, long millis, String command, List<Integer> shards) {
        public static Entry of(FlushGroup group, boolean isSharded) {
            Flush first = group.first();
            List<Integer> shards = group.byShard().keySet().stream()
                    .filter(_ -> isSharded)
                    .sorted()
                    .toList();
            return new Entry(first.id(), first.millis(), first.command(), shards);
        }

        public ArchiveStatus.FlushStatus status() {
            return new ArchiveStatus.FlushStatus(id, Instant.ofEpochMilli(millis), command, shards);
        }
    }

    /// Builds a report with the latest windows, flushes and losses, as many as a status holds.
    public static ArchiveReport of(
            boolean isLoaded,
            Windows windows,
            List<Entry> flushes,
            String error,
            String warning,
            Progress progress,
            List<Loss> losses) {
        List<Entry> shown = flushes.stream()
                .filter(flush -> windows.list().stream().anyMatch(window -> window.fromMillis() <= flush.millis()))
                .toList();
        return new ArchiveReport(
                isLoaded,
                latest(windows.list(), ArchiveStatus.MAX_WINDOWS),
                latest(shown, ArchiveStatus.MAX_FLUSHES),
                error,
                warning,
                progress,
                latest(losses, ArchiveStatus.MAX_LOSSES));
    }

    private static <T> List<T> latest(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    /// The error and the warning in one text; empty if there is neither.
    public String trouble() {
        return error.isEmpty() || warning.isEmpty() ? error + warning : error + "; " + warning;
    }

    public List<ArchiveStatus.WindowStatus> windowStatuses() {
        return windows.stream().map(Window::status).toList();
    }

    public List<ArchiveStatus.FlushStatus> flushStatuses() {
        return flushes.stream().map(Entry::status).toList();
    }

    public List<ArchiveStatus.LossStatus> lossStatuses() {
        return losses.stream().map(Loss::status).toList();
    }

    public String json() {
        return JSON.valueToTree(this).toString();
    }

    /// Parses what a pod has sent, and keeps no more of it than a status holds.
    ///
    /// @throws IOException if it is not a report
    public static ArchiveReport parse(String json) throws IOException {
        ArchiveReport sent = JSON.readValue(json, ArchiveReport.class);
        if (sent == null || !sent.isWellFormed()) {
            throw new IOException("its report lacks a field, or has one that is too long");
        }
        return new ArchiveReport(
                sent.loaded,
                List.copyOf(latest(sent.windows, ArchiveStatus.MAX_WINDOWS)),
                List.copyOf(latest(sent.flushes, ArchiveStatus.MAX_FLUSHES)),
                MessageText.abbreviate(sent.error, MAX_TEXT_CHARS),
                MessageText.abbreviate(sent.warning, MAX_TEXT_CHARS),
                sent.progress,
                List.copyOf(latest(sent.losses, ArchiveStatus.MAX_LOSSES)));
    }

    /// Jackson leaves a missing field null, whatever its declaration says.
    private boolean isWellFormed() {
        return isListOf(windows, _ -> true)
                && isListOf(
                        flushes, flush -> isWord(flush.id()) && isWord(flush.command()) && areShards(flush.shards()))
                && isListOf(losses, loss -> areShards(loss.shards()));
    }

    private static boolean isWord(@Nullable String text) {
        return text != null && text.length() <= MAX_WORD_CHARS;
    }

    private static boolean areShards(@Nullable List<Integer> shards) {
        return shards == null || (shards.size() <= Bounds.MAX_SHARDS && isListOf(shards, _ -> true));
    }

    private static <T> boolean isListOf(@Nullable List<T> list, Predicate<T> isValid) {
        return list != null && list.stream().allMatch(each -> each != null && isValid.test(each));
    }
}
