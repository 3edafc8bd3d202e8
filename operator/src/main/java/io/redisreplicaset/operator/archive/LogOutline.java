package io.redisreplicaset.operator.archive;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/// The segments that a stream is known to have. One *page* of them, the [Segment#PER_PAGE] numbers that one request
/// lists, can be checked without the others.
///
/// @param stretches in the order of their numbers
public record LogOutline(List<Stretch> stretches) {
    /// 0 if there is no segment.
    public long firstNumber() {
        return stretches.isEmpty() ? 0 : stretches.getFirst().first().number();
    }

    /// 0 if there is no segment.
    public long lastNumber() {
        return stretches.stream()
                .mapToLong(stretch -> stretch.last().number())
                .max()
                .orElse(0);
    }

    /// The pages that have a segment, in order.
    public LongStream pages() {
        return stretches.stream()
                .flatMapToLong(stretch -> LongStream.rangeClosed(
                        Segment.page(stretch.first().number()),
                        Segment.page(stretch.last().number())))
                .sorted()
                .distinct();
    }

    /// The outline after the segments before this one are deleted.
    public LogOutline since(Segment oldest) {
        return new LogOutline(from(oldest.number()).stretches.stream()
                .map(stretch -> stretch.has(oldest) ? new Stretch(oldest, stretch.last()) : stretch)
                .toList());
    }

    /// The outline after the stretches before a number are deleted.
    public LogOutline from(long number) {
        return new LogOutline(stretches.stream()
                .filter(stretch -> stretch.last().number() >= number)
                .toList());
    }

    /// Whether a page's listing has exactly the known segments, apart from earlier and later ones.
    ///
    /// @param listed without those that are marked as damaged
    public boolean matches(long page, List<Segment> listed) {
        long from = Math.max(firstNumber(), page * Segment.PER_PAGE);
        long to = Math.min(lastNumber(), (page + 1) * Segment.PER_PAGE - 1);
        Set<Segment> unknown = new HashSet<>(listed);
        unknown.removeIf(segment -> segment.number() < from || segment.number() > to);
        for (Stretch stretch : stretches) {
            long expected = Math.min(to, stretch.last().number())
                    - Math.max(from, stretch.first().number())
                    + 1;
            if (expected > 0) {
                List<Segment> found = listed.stream().filter(stretch::has).toList();
                if (found.stream().mapToLong(Segment::number).distinct().count() < expected) {
                    return false;
                }
                found.forEach(unknown::remove);
            }
        }
        return unknown.isEmpty();
    }
}
