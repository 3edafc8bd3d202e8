package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Base;
import io.redisreplicaset.operator.archive.Expiry;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archive.Windows;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/// The files of one stream that a range of times needs, as of one listing. What an archiver adds later is not checked.
///
/// @param windows all that the listing shows
/// @param earlier the files that only earlier times need, which retention would delete
/// @param lastNumber the first segment after the range, so that one missing before it shows; or else the last segment
record VerifyScope(Windows windows, Optional<Expiry> earlier, long toMillis, long lastNumber) {
    static VerifyScope list(StreamDirectory stream, Window range) throws IOException {
        End end = new End(range.toMillis());
        Timeline timeline = stream.timeline(Set.of(), Long.MAX_VALUE, end);
        Windows windows = timeline.windows();
        // A range that begins in a gap includes the files that should have filled it.
        Optional<Long> floorMillis = windows.until(range.fromMillis()).endMillis();
        return new VerifyScope(windows, floorMillis.map(timeline::expiry), range.toMillis(), end.number);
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

    /// A timeline holds only some of many bases, so a restore may choose a later one than it names.
    private static boolean isBefore(Base base, Expiry earlier) {
        return earlier.includes(base) && earlier.needed().stream().allMatch(needed -> needed.millis() > base.millis());
    }

    /// Whether a segment is before the range, provided that all before it are.
    boolean beginsAfter(Segment segment) {
        return earlier.filter(all -> all.includes(segment)).isPresent();
    }
}
