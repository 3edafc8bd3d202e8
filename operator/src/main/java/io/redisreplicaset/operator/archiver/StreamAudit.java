package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.Backoff;
import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.LogOutline;
import io.redisreplicaset.operator.archive.Replay;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.SegmentSizes;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.StreamOutline;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Windows;
import io.redisreplicaset.operator.transfer.Store;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares one stream's files with what the archiver knows of them, and applies the retention. A missing or truncated
/// file leaves the timeline, which ends its window and makes a base due. Confined to the thread that takes the bases,
/// so that retention cannot delete the segments of a base that is still being saved.
///
/// Each check lists the files that the latest point needs, and the next page of the older ones. Only a difference
/// causes a listing of all files.
final class StreamAudit {
    /// The budget of the checks, whatever the size of the archive.
    private static final Duration TIME_PER_REQUEST = Duration.ofSeconds(30);

    /// A stream that has got no segment since its last check has only 1/2 of that budget.
    private static final int IDLE_FACTOR = 2;

    /// One for the bases, and one for the segments.
    private static final int MIN_REQUESTS = 2;

    /// A day at the default interval. The checks of older pages cover the rest of a longer replay.
    private static final int MAX_RECENT_PAGES = 10;

    /// The longest pause after checks that fail.
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(10);

    /// How long a loss stays reported, so that a poll sees it.
    private static final Duration REPORTED_FOR = Duration.ofMinutes(5);

    /// The size of a gzip file without content.
    static final long MIN_SEGMENT_BYTES = 20;

    private final StoredStream stream;
    private final Permits permits;
    private final Supplier<ArchiveClock.Now> clocks;
    private final StreamRetention retention;
    private final ReloadPace reloads = new ReloadPace();
    private Backoff backoff = newBackoff();

    private long dueMillis;
    private long idleDueMillis;
    private long checkedNumber = -1;

    /// The listings of the present check.
    private int requests;

    /// The checks of older files have come to this page and this base.
    private long olderPage = -1;

    private long olderBaseMillis;

    private long floorMillis;
    private boolean hasAbortedUploads;
    private volatile Optional<Loss> loss = Optional.empty();

    private record Loss(long fromMillis, long seenSteadyMillis) {}

    /// Shared by all shards, to bound the memory. A shard that finds none free tries later, so that its bases go on.
    ///
    /// @param listings each holds a page
    /// @param rounds each holds the names that one round of retention deletes
    record Permits(Semaphore listings, Semaphore rounds) {}

    StreamAudit(StoredStream stream, Permits permits, Supplier<ArchiveClock.Now> clocks) {
        this.stream = stream;
        this.permits = permits;
        this.clocks = clocks;
        this.retention = new StreamRetention(stream.directory());
        postpone(Duration.ZERO);
    }

    private static Backoff newBackoff() {
        Duration first = TIME_PER_REQUEST.multipliedBy(MIN_REQUESTS);
        return new Backoff(first, first, MAX_BACKOFF);
    }

    private long steadyMillis() {
        return clocks.get().steadyMillis();
    }

    /// Checks the names and sizes of some bases and segments, and returns whether that was due.
    boolean checkIfDue() throws IOException {
        long lastNumber = stream.lastNumber();
        if (steadyMillis() < dueMillis || (lastNumber == checkedNumber && steadyMillis() < idleDueMillis)) {
            return false;
        }
        if (!permits.listings.tryAcquire()) {
            return false;
        }
        requests = 0;
        try {
            check();
        } catch (IOException failed) {
            checkedNumber = -1;
            postpone(backoff.next());
            throw failed;
        } finally {
            permits.listings.release();
        }
        checkedNumber = lastNumber;
        backoff = newBackoff();
        postpone(Duration.ZERO);
        return true;
    }

    private void postpone(Duration atLeast) {
        long budgetMillis = Math.max(MIN_REQUESTS, requests) * TIME_PER_REQUEST.toMillis();
        dueMillis = steadyMillis() + Math.max(budgetMillis, atLeast.toMillis());
        idleDueMillis = steadyMillis() + Math.max(IDLE_FACTOR * budgetMillis, atLeast.toMillis());
    }

    private void check() throws IOException {
        Timeline known = stream.listing().timeline();
        StreamOutline outline = known.outline();
        Optional<Base> latest =
                known.lastSegment().flatMap(last -> known.to(last.end())).map(Replay::base);
        checkBases(outline, latest);
        NavigableSet<Long> pages = outline.log().pages().boxed().collect(Collectors.toCollection(TreeSet::new));
        boolean hasReachedBase = false;
        for (int i = 0; i < MAX_RECENT_PAGES && !pages.isEmpty() && !hasReachedBase; i++) {
            hasReachedBase = checkPage(outline.log(), pages.removeLast()).stream()
                    .anyMatch(segment -> latest.isEmpty() || precedes(segment, latest.get()));
        }
        if (!pages.isEmpty()) {
            olderPage = Objects.requireNonNullElse(pages.higher(olderPage), pages.getFirst());
            List<Segment> _ = checkPage(outline.log(), olderPage);
        }
        reloadIfStale();
    }

    private static boolean precedes(Segment segment, Base base) {
        return segment.id().equals(base.position().id())
                && segment.firstOffset() <= base.position().offset() + 1;
    }

    /// Checks all known bases if they are few; otherwise that of the latest point, and the next of the others.
    private void checkBases(StreamOutline outline, Optional<Base> latest) throws IOException {
        List<Base> known = outline.bases().stream()
                .sorted(Comparator.comparingLong(Base::millis))
                .toList();
        if (outline.hasAllBases()) {
            checkBases(known, 0, Long.MAX_VALUE);
            return;
        }
        Optional<Base> older = known.stream()
                .filter(base -> base.millis() > olderBaseMillis)
                .findFirst()
                .or(() -> known.stream().findFirst());
        olderBaseMillis = older.map(Base::millis).orElse(0L);
        for (Base base :
                Stream.concat(latest.stream(), older.stream()).distinct().toList()) {
            checkBases(List.of(base), base.millis(), base.millis());
        }
    }

    private void checkBases(List<Base> expected, long fromMillis, long toMillis) throws IOException {
        requests++;
        Set<String> paths = expected.stream().map(Base::path).collect(Collectors.toSet());
        List<Base> listed =
                new BaseDirectory(stream.directory()).around(fromMillis, toMillis, base -> paths.contains(base.path()));
        reloads.staleIf(!listed.containsAll(expected));
        for (Base base : listed) {
            // A base of 0.4.0 has no file with its size, so a listing alone would take it for complete.
            if (!expected.contains(base)) {
                markDamaged(base.path());
            }
        }
    }

    /// Reads back the segments whose size is suspect, and returns those that are not marked as damaged.
    private List<Segment> checkPage(LogOutline known, long page) throws IOException {
        requests++;
        SegmentSizes.Comparison sizes = stream.compareSizes(page);
        List<StoredSegment> listed = new LogDirectory(stream.directory()).page(page);
        Set<String> marked = stream.marked();
        List<StoredSegment> usable = listed.stream()
                .filter(stored ->
                        marked.isEmpty() || !marked.contains(stored.segment().path()))
                .toList();
        List<Segment> segments = usable.stream().map(StoredSegment::segment).toList();
        reloads.staleIf(!known.matches(page, segments));

        Set<Long> suspects = sizes.damaged(listed);
        for (StoredSegment stored : usable) {
            Segment segment = stored.segment();
            // A new archiver knows no sizes of earlier segments, but no segment is this small.
            boolean isSuspect =
                    stored.bytes() < MIN_SEGMENT_BYTES || suspects.contains(SegmentSizes.block(segment.number()));
            if (isSuspect && stream.directory().isDamaged(segment)) {
                markDamaged(segment.path());
            }
        }
        stream.acceptSizes(sizes, listed);
        return segments;
    }

    private void markDamaged(String name) throws IOException {
        reloads.staleIf(true);
        stream.directory().markDamaged(name);
    }

    private void reloadIfStale() throws IOException {
        Timeline known = stream.listing().timeline();
        if (!reloads.tryToBegin(steadyMillis(), known.outline().log().pages().count() + MIN_REQUESTS)) {
            return;
        }
        Windows before = known.windows().until(known.latestMillis().orElse(0L)).since(floorMillis);
        stream.reload();
        reloads.succeeded();
        before.firstMissingIn(stream.read(Timeline::windows))
                .ifPresent(millis -> loss = Optional.of(new Loss(millis, steadyMillis())));
    }

    /// Deletes what no time since the floor needs, and takes note of marks that `rrs archive verify` has written. It
    /// writes nothing, so it also works in a full store.
    ///
    /// @return false if it must be repeated soon: other shards have the permits, or more files have expired
    boolean expire(Optional<Long> floor) throws IOException {
        if (!permits.rounds.tryAcquire()) {
            return false;
        }
        try {
            Optional<StreamRetention.Round> round = planRound(floor);
            if (round.isPresent()) {
                stream.expire(round.get());
                retention.delete(round.get());
                abortUploadsOfPredecessors();
            }
            return round.filter(StreamRetention.Round::isPartial).isEmpty();
        } finally {
            permits.rounds.release();
        }
    }

    private Optional<StreamRetention.Round> planRound(Optional<Long> floor) throws IOException {
        permits.listings.acquireUninterruptibly();
        try {
            Set<String> marked = stream.directory().markedNames();
            Set<String> obsolete = floor.isPresent() ? retention.deleteObsoleteMarks(marked) : Set.of();
            marked.removeAll(obsolete);
            stream.forgetMarks(obsolete);
            reloads.staleIf(!stream.marked().equals(marked));
            reloadIfStale();
            floorMillis = floor.orElse(floorMillis);
            return floor.isPresent() ? Optional.of(retention.plan(stream.listing(), floorMillis)) : Optional.empty();
        } finally {
            permits.listings.release();
        }
    }

    private void abortUploadsOfPredecessors() throws IOException {
        if (hasAbortedUploads) {
            return;
        }
        StreamDirectory directory = stream.directory();
        long lastNumber = stream.lastNumber();
        try {
            directory.store().abortUploads(directory.path(), path -> {
                String name = path.substring(directory.path().length());
                return name.startsWith(Base.DIRECTORY)
                        || Segment.parse(name)
                                .filter(segment -> segment.number() <= lastNumber)
                                .isPresent();
            });
        } catch (Store.CleanupRefused _) {
            // The bucket's own rule must abort them.
        }
        hasAbortedUploads = true;
    }

    /// The latest loss of files, for some minutes; otherwise empty. Thread-safe.
    String warning() {
        return loss.filter(latest -> steadyMillis() - latest.seenSteadyMillis < REPORTED_FOR.toMillis())
                .map(latest -> "files that " + Instant.ofEpochMilli(latest.fromMillis)
                        + " needs are missing or truncated. Check the store's lifecycle rules")
                .orElse("");
    }
}
