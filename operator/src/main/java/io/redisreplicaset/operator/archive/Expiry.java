package io.redisreplicaset.operator.archive;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The files of one stream that retention may delete.
///
/// @param floorMillis the earliest time that must stay restorable
/// @param needed the bases from which the times since then are restored
/// @param firstNumber segments with a lower number have expired, regardless of their labels
/// @param outlived the bases in those segments
public record Expiry(long floorMillis, Set<Base> needed, long firstNumber, Set<Base> outlived) {
    /// Files outlast the window that showed them by this long, so that a running restore can finish. It also covers
    /// the differences between the clocks of shards.
    public static final Duration GRACE = Duration.ofHours(1);

    /// A gap may be a wrong clock's jump. It counts towards the retention only once this much is archived after it.
    private static final Duration GAP_PROBATION = Duration.ofDays(1);

    /// The beginning of the windows that a set shows. Retention counts back from the end of the archive, so that a set
    /// which stops archiving keeps what it has.
    ///
    /// @param windows up to the label of the latest write
    public static long horizonMillis(Windows windows, Duration retention) {
        long horizon = -retention.toMillis();
        long archivedMillis = 0;
        for (Window window : windows.list().reversed()) {
            horizon = window.toMillis() - (retention.toMillis() - archivedMillis);
            archivedMillis += window.millis();
            if (archivedMillis >= Math.min(retention.toMillis(), GAP_PROBATION.toMillis())) {
                break;
            }
        }
        return horizon;
    }

    public boolean includes(Base base) {
        return !needed.contains(base) && (base.millis() < floorMillis || outlived.contains(base) || isSuperseded(base));
    }

    /// Whether it precedes all needed bases of its replication id.
    private boolean isSuperseded(Base base) {
        List<StreamPosition> ofSameId = needed.stream()
                .map(Base::position)
                .filter(position -> position.id().equals(base.position().id()))
                .toList();
        return !ofSameId.isEmpty()
                && ofSameId.stream()
                        .allMatch(
                                position -> position.offset() > base.position().offset());
    }

    /// Whether a segment may be deleted, provided that all before it are.
    public boolean includes(Segment segment) {
        return (segment.toMillis() < floorMillis || segment.number() < firstNumber)
                && needed.stream().noneMatch(base -> reaches(segment, base));
    }

    private static boolean reaches(Segment segment, Base base) {
        long offset = base.position().offset();
        return segment.id().equals(base.position().id())
                && (segment.lastOffset() > offset
                        || (segment.lastOffset() == offset && segment.toMillis() >= base.millis()));
    }
}
