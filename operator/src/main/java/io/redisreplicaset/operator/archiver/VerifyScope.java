package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The files of one stream that a range of times needs, as of one listing. What an archiver adds later is not checked.
///
/// @param windows all that the listing shows, and those that the last cut proves idle
/// @param earlier the files that only earlier times need, which retention would delete
/// @param lastNumber the first segment after the range, so that one missing before it shows; or else the last segment
record VerifyScope(Windows windows, Optional<Expiry> earlier, long toMillis, long lastNumber) {
    /// A stream gets a base at least once a day.
    private static final Duration BASES_WITHIN = Duration.ofHours(25);

    static VerifyScope list(StreamDirectory stream, Window range, Function<Timeline, Windows> windowsOf)
            throws IOException {
        End end = new End(range.toMillis());
        Timeline timeline = stream.timeline(Set.of(), Long.MAX_VALUE, end);
        // A range that begins in a gap includes the files that should have filled it.
        Optional<Long> floorMillis =
                timeline.windows().until(range.fromMillis()).endMillis();
        Optional<Expiry> earlier =
                floorMillis.isEmpty() ? Optional.empty() : Optional.of(expiry(stream, timeline, floorMillis.get()));
        return new VerifyScope(windowsOf.apply(timeline), earlier, range.toMillis(), end.number);
    }

    /// A timeline holds only some of many bases, so this adds those just before the floor.
    private static Expiry expiry(StreamDirectory stream, Timeline timeline, long floorMillis) throws IOException {
        Set<String> marked = stream.marked();
        Set<Base> bases = new HashSet<>(timeline.bases());
        bases.addAll(new BaseDirectory(stream)
                .around(
                        floorMillis - BASES_WITHIN.toMillis(),
                        floorMillis,
                        base -> base.millis() <= floorMillis && !marked.contains(stream.path() + base.path())));
        return Timeline.of(timeline.outline().withBases(List.copyOf(bases))).expiry(floorMillis);
    }

    private static final class End implements StreamDirectory.SegmentVisitor {
        private final long toMillis;
        private boolean isInRange = true;
        long number;

        End(long toMillis) {
            this.toMillis = toMillis;
        }

        @Override
        public void visit(Segment segment, long bytes) {
            boolean wasInRange = isInRange;
            isInRange =
                    segment.times().map(times -> times.fromMillis() <= toMillis).orElse(wasInRange);
            if (wasInRange || isInRange) {
                number = segment.number();
            }
        }
    }

    boolean includes(Base base) {
        return base.millis() <= toMillis
                && earlier.filter(all -> isBefore(base, all)).isEmpty();
    }

    /// If the timeline lacks a base, a restore may choose a later one than the expiry names.
    private static boolean isBefore(Base base, Expiry earlier) {
        return earlier.includes(base) && earlier.needed().stream().allMatch(needed -> needed.millis() > base.millis());
    }

    /// Whether a segment is before the range, provided that all before it are.
    boolean beginsAfter(Segment segment) {
        return earlier.filter(all -> all.includes(segment)).isPresent();
    }
}
