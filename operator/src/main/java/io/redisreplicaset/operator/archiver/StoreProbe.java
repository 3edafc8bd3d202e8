package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.Timeline;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Notices an outage of the store while a set is idle, when no upload would. It opens the last segment of one stream,
/// because a GET is the cheapest request. [#outageMillis] is thread-safe.
final class StoreProbe {
    static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /// Lets an outage show within the minute of lag that the default interval allows.
    private static final Duration INTERVAL = Duration.ofSeconds(50);

    private static final Duration OVERDUE_AFTER = INTERVAL.plusSeconds(5);

    private final Collection<ArchivedStream> streams;
    private final Supplier<ArchiveClock.Now> clocks;
    private List<Optional<Segment>> lastSegments = List.of();
    private volatile long answeredMillis;

    StoreProbe(Collection<ArchivedStream> streams, Supplier<ArchiveClock.Now> clocks) {
        this.streams = streams;
        this.clocks = clocks;
        answeredMillis = clocks.get().steadyMillis();
    }

    /// Sends a request, unless one of these or an upload has succeeded lately.
    void runIfDue() throws IOException {
        List<Optional<Segment>> stored = streams.stream()
                .map(stream -> stream.read(Timeline::lastSegment))
                .toList();
        if (stored.equals(lastSegments)) {
            if (silentMillis() < INTERVAL.toMillis()) {
                return;
            }
            if (stored.getFirst().isPresent()) {
                open(streams.iterator().next().directory(), stored.getFirst().get());
            }
        }
        lastSegments = stored;
        answeredMillis = clocks.get().steadyMillis();
    }

    /// A missing file is an answer too, which is the audit's to report.
    private static void open(StreamDirectory directory, Segment segment) throws IOException {
        Optional<InputStream> file = directory.store().read(directory.path() + segment.path());
        if (file.isPresent()) {
            file.get().close();
        }
    }

    /// The time since the store's last answer if the next one is overdue; otherwise 0.
    long outageMillis() {
        long millis = silentMillis();
        return millis > OVERDUE_AFTER.toMillis() ? millis : 0;
    }

    private long silentMillis() {
        return clocks.get().steadyMillis() - answeredMillis;
    }
}
