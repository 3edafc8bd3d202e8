package io.redisreplicaset.operator.archive;

import java.time.Duration;
import java.util.Set;

/// The files of one stream that retention may delete.
///
/// @param floorMillis the earliest time that must stay restorable
/// @param needed the bases from which the times since then are restored
public record Expiry(long floorMillis, Set<Base> needed) {
    /// Files outlast the window that showed them by this long, so that a running restore can finish. It also covers
    /// the differences between the clocks of shards.
    public static final Duration GRACE = Duration.ofHours(1);

    /// The beginning of the windows that a set shows. Retention counts back from the end of the archive, so that a set
    /// which stops archiving keeps what it has.
    public static long horizonMillis(Windows windows, Duration retention, long nowMillis) {
        return Math.min(nowMillis, windows.endMillis().orElse(0L)) - retention.toMillis();
    }

    public boolean includes(Base base) {
        return base.millis() < floorMillis && !needed.contains(base);
    }

    /// Whether a segment may be deleted, provided that all before it are.
    public boolean includes(Segment segment) {
        return segment.toMillis() < floorMillis && needed.stream().noneMatch(base -> reaches(segment, base));
    }

    private static boolean reaches(Segment segment, Base base) {
        long offset = base.position().offset();
        return segment.id().equals(base.position().id())
                && (segment.lastOffset() > offset
                        || (segment.lastOffset() == offset && segment.toMillis() >= base.millis()));
    }
}
