package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.LogOutline;
import io.redisreplicaset.operator.archive.Replay;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.StreamOutline;
import io.redisreplicaset.operator.archive.Stretch;
import io.redisreplicaset.operator.archive.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// The files of one replay, which it finds by listing only near them.
///
/// @param replay ends before the first segment after its target
/// @param segments in the order of their offsets
/// @param isComplete false if the store lacks a segment that the timeline has
record ReplayListing(Replay replay, List<StoredSegment> segments, boolean isComplete) {
    /// How far before a target to look for a base: first as far as a busy stream needs, then any stream.
    private static final List<Duration> BASE_AGES = List.of(Duration.ofMinutes(10), Duration.ofHours(25));

    /// @param millis the time of the target
    /// @param planner plans the replay in a timeline
    /// @param isUsable receives the paths in the stream's directory
    /// @return empty if the timeline has no replay
    static Optional<ReplayListing> find(
            StreamDirectory stream,
            Timeline timeline,
            long millis,
            Function<Timeline, Optional<Replay>> planner,
            Predicate<String> isUsable)
            throws IOException {
        Optional<Replay> replay = planner.apply(timeline);
        StreamOutline outline = timeline.outline();
        for (Duration age : BASE_AGES) {
            long fromMillis = millis - age.toMillis();
            if (replay.isPresent() && !outline.hasAllBases()) {
                List<Base> bases = new ArrayList<>(outline.bases());
                bases.addAll(new BaseDirectory(stream).around(fromMillis, millis, base -> isUsable.test(base.path())));
                replay = planner.apply(Timeline.of(outline.withBases(bases)));
            }
            if (replay.filter(found -> found.base().millis() < fromMillis).isEmpty()) {
                break;
            }
        }
        return replay.isEmpty()
                ? Optional.empty()
                : Optional.of(list(new LogDirectory(stream), outline.log(), replay.get(), isUsable));
    }

    private static ReplayListing list(LogDirectory log, LogOutline known, Replay planned, Predicate<String> isUsable)
            throws IOException {
        Replay replay = planned;
        Set<StoredSegment> found = new LinkedHashSet<>();
        boolean isComplete = true;
        long listedPage = -1;
        for (Stretch stretch : known.stretches()) {
            Optional<Replay.Part> part =
                    replay.parts().stream().filter(stretch::overlaps).findFirst();
            if (part.isEmpty()) {
                continue;
            }
            long page =
                    Math.max(listedPage + 1, firstPage(log, stretch, part.get().firstOffset()));
            boolean isPast = false;
            for (; page <= Segment.page(stretch.last().number()) && !isPast; page++) {
                List<StoredSegment> usable = log.page(page).stream()
                        .filter(stored -> isUsable.test(stored.segment().path()))
                        .toList();
                listedPage = page;
                isComplete &= known.matches(
                        page, usable.stream().map(StoredSegment::segment).toList());
                for (StoredSegment stored : usable) {
                    replay = replay.before(stored.segment());
                    found.add(stored);
                }
                isPast = isPast(replay, stretch, usable);
            }
            Replay shortened = replay;
            found.removeIf(stored -> !shortened.needs(stored.segment()));
        }
        List<StoredSegment> segments = new ArrayList<>(found);
        segments.sort(Comparator.comparingLong(stored -> stored.segment().firstOffset()));
        return new ReplayListing(replay, segments, isComplete);
    }

    /// Whether a page reaches the end of what a replay needs of a stretch.
    private static boolean isPast(Replay replay, Stretch stretch, List<StoredSegment> page) {
        long neededOffset = replay.parts().stream()
                .filter(stretch::overlaps)
                .mapToLong(Replay.Part::lastOffset)
                .max()
                .orElse(0);
        return page.stream()
                .map(StoredSegment::segment)
                .anyMatch(segment -> stretch.has(segment) && segment.lastOffset() >= neededOffset);
    }

    /// Searches a stretch for the last page that begins at or before an offset.
    private static long firstPage(LogDirectory log, Stretch stretch, long offset) throws IOException {
        long low = Segment.page(stretch.first().number());
        long high = offset <= stretch.first().firstOffset()
                ? low
                : Segment.page(stretch.last().number());
        while (low < high) {
            long middle = Math.ceilDiv(low + high, 2);
            boolean beginsInTime = log.page(middle).stream()
                    .map(StoredSegment::segment)
                    .anyMatch(segment -> stretch.has(segment) && segment.firstOffset() <= offset);
            if (beginsInTime) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
