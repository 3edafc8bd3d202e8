package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.LogOutline;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// What the store has of one stream. It is listed in one of three ways, each in memory that does not grow with the
/// number of files.
///
/// @param marked the damaged files that the timeline leaves out, relative to the stream's directory
record StreamListing(Timeline timeline, Set<String> marked) {
    /// The time of a base may precede that of the last segment before it by as long as its upload takes.
    private static final Duration BASE_UPLOAD = Duration.ofHours(1);

    /// Lists every file.
    ///
    /// @param damaged the full paths of further files to leave out
    /// @param lastNumber later segments are ignored
    /// @param visitor also receives the damaged segments
    static StreamListing ofAll(
            StreamDirectory stream, Set<String> damaged, long lastNumber, StreamDirectory.SegmentVisitor visitor)
            throws IOException {
        Set<String> marked = stream.markedNames();
        Predicate<String> isUsable = name -> !marked.contains(name) && !damaged.contains(stream.path() + name);
        Timeline timeline = new Timeline();
        // Segments come first, because their runs decide which bases the timeline keeps.
        stream.list(Segment.DIRECTORY, (name, bytes) -> {
            Segment.parse(name)
                    .filter(segment -> segment.number() <= lastNumber)
                    .ifPresent(segment -> {
                        visitor.visit(segment, bytes);
                        if (isUsable.test(name)) {
                            timeline.add(segment);
                        }
                    });
            return true;
        });
        new BaseDirectory(stream).forEach(addingTo(timeline, isUsable));
        return new StreamListing(timeline, marked);
    }

    private static Predicate<BaseDirectory.Files> addingTo(Timeline timeline, Predicate<String> isUsable) {
        return files -> {
            if (files.isComplete() && isUsable.test(files.base().path())) {
                timeline.add(files.base());
            }
            return true;
        };
    }

    /// Lists only the last segments and no base, which is enough to continue the stream.
    ///
    /// @param visitor receives whole pages
    static StreamListing ofEnd(StreamDirectory stream, StreamDirectory.SegmentVisitor visitor) throws IOException {
        Set<String> marked = stream.markedNames();
        LogDirectory log = new LogDirectory(stream);
        Timeline timeline = new Timeline();
        Optional<Segment> last = log.last();
        if (last.isPresent()) {
            // The last page alone may have no segment with a time.
            long lastPage = Segment.page(last.get().number());
            for (long page = Math.max(0, lastPage - 1); page <= lastPage; page++) {
                for (StoredSegment stored : log.page(page)) {
                    visitor.visit(stored.segment(), stored.bytes());
                    if (!marked.contains(stored.segment().path())) {
                        timeline.add(stored.segment());
                    }
                }
            }
        }
        return new StreamListing(timeline, marked);
    }

    /// Lists what an archiver changes after it has written an index: the oldest files and the newest.
    ///
    /// @param visitor receives whole pages
    /// @return empty if these show other changes, so that the index cannot be trusted
    static Optional<StreamListing> since(
            StreamDirectory stream, ArchiveIndex.Entry indexed, StreamDirectory.SegmentVisitor visitor)
            throws IOException {
        Set<String> marked = stream.markedNames();
        LogDirectory log = new LogDirectory(stream);
        Optional<Segment> oldest = log.firstFrom(indexed.outline().log().firstNumber());
        if (!indexed.marked().containsAll(marked) || oldest.isEmpty()) {
            return Optional.empty();
        }
        LogOutline known = indexed.outline().log().since(oldest.get());
        long knownNumber = known.lastNumber();
        Timeline grown = Timeline.of(indexed.outline().withLog(known));
        long indexedMillis = grown.latestMillis().orElse(0L);
        List<Segment> lastPage = new ArrayList<>();
        log.forEachFileFrom(Math.max(knownNumber, oldest.get().number()), (name, bytes) -> {
            Segment.parse(name).ifPresent(segment -> {
                visitor.visit(segment, bytes);
                if (!marked.contains(name) && segment.number() > knownNumber) {
                    grown.add(segment);
                } else if (!marked.contains(name)) {
                    lastPage.add(segment);
                }
            });
            return true;
        });
        if (!known.matches(Segment.page(knownNumber), lastPage)) {
            return Optional.empty();
        }
        Predicate<String> isUsable = name -> !marked.contains(name);
        BaseDirectory bases = new BaseDirectory(stream);
        if (indexed.outline().hasAllBases()) {
            Timeline timeline = Timeline.of(grown.outline().withBases(List.of()));
            bases.forEach(addingTo(timeline, isUsable));
            return Optional.of(new StreamListing(timeline, marked));
        }
        // Retention leaves the oldest base at the oldest segment.
        long oldestMillis = oldest.get().times().map(Window::toMillis).orElse(0L);
        long latestMillis = grown.latestMillis().orElse(0L);
        List<Window> changed = List.of(
                new Window(oldestMillis - BASE_UPLOAD.toMillis(), oldestMillis + BASE_UPLOAD.toMillis()),
                new Window(
                        Math.min(indexedMillis, latestMillis) - BASE_UPLOAD.toMillis(),
                        Math.max(indexedMillis, latestMillis) + BASE_UPLOAD.toMillis()));
        Set<Base> unchanged = new HashSet<>(indexed.outline().bases());
        unchanged.removeIf(base -> base.millis() <= changed.getFirst().toMillis()
                || changed.getLast().contains(base.millis()));
        Timeline timeline = Timeline.of(grown.outline().withBases(List.copyOf(unchanged)));
        for (Window times : changed) {
            bases.forEachAround(times.fromMillis(), times.toMillis(), addingTo(timeline, isUsable));
        }
        return Optional.of(new StreamListing(timeline, marked));
    }
}
