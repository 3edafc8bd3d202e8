package io.redisreplicaset.operator.archive;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redisreplicaset.operator.api.ArchiveStatus;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/// What an archiver reports to the operator, as JSON.
///
/// @param loaded whether it has listed the store, so that the windows and flushes are known
/// @param error why the archive does not advance; empty if it does
/// @param warning why a base or the retention has failed; empty if neither has
@JsonIgnoreProperties(ignoreUnknown = true)
public record ArchiveReport(boolean loaded, List<Window> windows, List<Entry> flushes, String error, String warning) {
    /// The URL path of the report. A query `shownFrom=<Unix milliseconds>` lets retention advance up to that time.
    public static final String URL_PATH = "/archive";

    public static final String SHOWN_FROM = "shownFrom=";

    /// The URL path at which a restore reports its progress in percent.
    public static final String PROGRESS_PATH = "/restore";

    private static final JsonMapper JSON = new JsonMapper();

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

    /// Builds a report with the latest windows and flushes, as many as a status holds.
    public static ArchiveReport of(
            boolean isLoaded, Windows windows, List<Entry> flushes, String error, String warning) {
        List<Entry> shown = flushes.stream()
                .filter(flush -> windows.list().stream().anyMatch(window -> window.fromMillis() <= flush.millis()))
                .toList();
        return new ArchiveReport(
                isLoaded,
                latest(windows.list(), ArchiveStatus.MAX_WINDOWS),
                latest(shown, ArchiveStatus.MAX_FLUSHES),
                error,
                warning);
    }

    private static <T> List<T> latest(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    public List<ArchiveStatus.WindowStatus> windowStatuses() {
        return windows.stream().map(Window::status).toList();
    }

    public List<ArchiveStatus.FlushStatus> flushStatuses() {
        return flushes.stream().map(Entry::status).toList();
    }

    public String json() {
        return JSON.valueToTree(this).toString();
    }

    public static ArchiveReport parse(String json) throws IOException {
        return JSON.readValue(json, ArchiveReport.class);
    }
}
