package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Flush;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.SegmentSizes;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// What an archiver knows of one stream's files, from listings and from its own uploads and deletions. Thread-safe.
final class StoredStream {
    private final StreamDirectory directory;
    private final SegmentSizes sizes = new SegmentSizes();
    private final List<Flush> flushes = new ArrayList<>();
    private Timeline timeline = new Timeline();
    private Set<String> marked = Set.of();

    /// False while only the end of the log is known.
    private boolean isComplete;

    /// The segments that were uploaded during a listing, which may have missed them; null at other times.
    private @Nullable List<Segment> uploadedSinceListing;

    StoredStream(StreamDirectory directory) {
        this.directory = directory;
    }

    StreamDirectory directory() {
        return directory;
    }

    /// Lists a few pages, which are enough to continue the stream. Nothing may have been uploaded yet.
    void open(Optional<ArchiveIndex.Entry> indexed) throws IOException {
        List<StoredSegment> end = new ArrayList<>();
        StreamDirectory.SegmentVisitor collecting = (segment, bytes) -> {
            // The sizes of earlier pages come with their checks.
            if (!end.isEmpty() && Segment.page(end.getLast().segment().number()) < Segment.page(segment.number())) {
                end.clear();
            }
            end.add(new StoredSegment(segment, bytes));
        };
        Optional<StreamListing> recent =
                indexed.isPresent() ? StreamListing.since(directory, indexed.get(), collecting) : Optional.empty();
        if (recent.isEmpty()) {
            end.clear();
        }
        StreamListing listing = recent.isPresent() ? recent.get() : StreamListing.ofEnd(directory, collecting);
        if (recent.isPresent()) {
            listFlushes(
                    indexed.orElseThrow().flushes(),
                    listing.timeline().latestMillis().orElse(0L));
        }
        synchronized (this) {
            timeline = listing.timeline();
            marked = listing.marked();
            isComplete = recent.isPresent();
            end.forEach(stored -> sizes.add(stored.segment().number(), stored.bytes()));
        }
    }

    /// Lists all files, unless an index has made that unnecessary. Segments may be uploaded meanwhile.
    void complete() throws IOException {
        if (!isComplete()) {
            listFlushes(List.of(), 0);
            reload();
        }
    }

    private synchronized boolean isComplete() {
        return isComplete;
    }

    /// Lists all flushes, unless the index shows that there are many.
    private void listFlushes(List<Flush> indexed, long latestMillis) throws IOException {
        if (indexed.size() < ArchiveIndex.MAX_FLUSHES) {
            directory.forEachFlush(this::add);
        } else {
            indexed.forEach(this::add);
            long lastMillis = indexed.stream().mapToLong(Flush::millis).max().orElse(0);
            directory.forEachFlush(Math.min(lastMillis, latestMillis), Math.max(lastMillis, latestMillis), this::add);
        }
    }

    /// Lists all files, and so notices any that have been lost or put back. No base may be saved meanwhile.
    void reload() throws IOException {
        List<Segment> late = new ArrayList<>();
        long lastNumber;
        synchronized (this) {
            uploadedSinceListing = late;
            // A listing is no snapshot: of the uploads during it, it may have any.
            lastNumber = sizes.lastNumber();
        }
        try {
            StreamListing listed = StreamListing.ofAll(directory, Set.of(), lastNumber, (_, _) -> {});
            synchronized (this) {
                timeline = listed.timeline();
                marked = listed.marked();
                late.forEach(timeline::add);
                isComplete = true;
            }
        } finally {
            synchronized (this) {
                uploadedSinceListing = null;
            }
        }
    }

    synchronized <T> T read(Function<Timeline, T> query) {
        return query.apply(timeline);
    }

    /// A copy that later uploads do not change.
    synchronized StreamListing listing() {
        return new StreamListing(Timeline.of(timeline.outline()), marked);
    }

    synchronized ArchiveIndex.Entry indexEntry() {
        return new ArchiveIndex.Entry(timeline.outline(), marked, List.copyOf(flushes));
    }

    /// The latest flushes before which the stream can be restored.
    synchronized List<Flush> flushes() {
        return flushes.stream()
                .filter(flush -> timeline.to(flush.before()).isPresent())
                .toList();
    }

    /// The highest number of a segment, even a damaged one; 0 if there is none.
    synchronized long lastNumber() {
        return sizes.lastNumber();
    }

    /// Begins to compare a page's sizes, before it is listed.
    synchronized SegmentSizes.Comparison compareSizes(long page) {
        return sizes.compare(page);
    }

    /// Expects the listed sizes from now on.
    synchronized void acceptSizes(SegmentSizes.Comparison comparison, List<StoredSegment> listed) {
        comparison.accept(listed);
    }

    /// @param bytes its stored size
    synchronized void add(Segment segment, long bytes) {
        timeline.add(segment);
        sizes.add(segment.number(), bytes);
        if (uploadedSinceListing != null) {
            uploadedSinceListing.add(segment);
        }
    }

    synchronized void add(Base base) {
        timeline.add(base);
    }

    /// Keeps the latest flushes by their times, because a listing may end after an upload.
    synchronized void add(Flush flush) {
        if (flushes.contains(flush)) {
            return;
        }
        flushes.add(flush);
        if (flushes.size() > ArchiveIndex.MAX_FLUSHES) {
            flushes.remove(Collections.min(flushes, Comparator.comparingLong(Flush::millis)));
        }
    }

    /// Forgets the files that a round of retention is about to delete.
    synchronized void expire(StreamRetention.Round round) {
        timeline = Timeline.of(round.apply(timeline.outline()));
        timeline.thinBases();
        round.keptNumber().ifPresent(number -> sizes.expire(round.segments(), number));
        flushes.removeIf(flush -> flush.millis() < round.floorMillis());
    }

    /// The damaged files that the timeline leaves out, relative to the stream's directory.
    synchronized Set<String> marked() {
        return marked;
    }

    synchronized void forgetMarks(Set<String> obsolete) {
        marked = marked.stream().filter(name -> !obsolete.contains(name)).collect(Collectors.toSet());
    }
}
