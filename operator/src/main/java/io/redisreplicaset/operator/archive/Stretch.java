package io.redisreplicaset.operator.archive;

/// Segments with consecutive numbers, each of which continues the one before it with no gap and no leap. The first and
/// the last tell a [Timeline] all that the others would.
public record Stretch(Segment first, Segment last) {
    /// Whether a listed segment is one of these, as far as its name shows.
    public boolean has(Segment segment) {
        return segment.number() >= first.number()
                && segment.number() <= last.number()
                && segment.id().equals(first.id())
                && segment.firstOffset() >= first.firstOffset()
                && segment.lastOffset() <= last.lastOffset();
    }

    public boolean overlaps(Replay.Part part) {
        return first.id().equals(part.id())
                && Math.max(part.firstOffset(), first.firstOffset()) <= Math.min(part.lastOffset(), last.lastOffset());
    }
}
