package io.redisreplicaset.operator.archive;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a restore reads: a base, and then parts of the stream in order.
///
/// @param untilMillis present if the last part ends at its last mark that is not later than this
public record Replay(Base base, List<Part> parts, Optional<Long> untilMillis) {
    /// Bytes of the stream that are archived under one replication id. It is empty if `lastOffset < firstOffset`.
    public record Part(String id, long firstOffset, long lastOffset) {
        public boolean overlaps(Segment segment) {
            return segment.id().equals(id)
                    && Math.max(firstOffset, segment.firstOffset()) <= Math.min(lastOffset, segment.lastOffset());
        }
    }

    /// Whether a segment has bytes of any part.
    public boolean needs(Segment segment) {
        return parts.stream().anyMatch(part -> part.overlaps(segment));
    }

    /// Shortens the last part to end before this segment, if that begins after the target.
    public Replay before(Segment segment) {
        Part last = parts.getLast();
        boolean isLater = untilMillis
                .flatMap(until -> segment.times().map(times -> times.fromMillis() > until))
                .orElse(false);
        if (!isLater || !last.overlaps(segment)) {
            return this;
        }
        List<Part> shorter = new ArrayList<>(parts.subList(0, parts.size() - 1));
        shorter.add(new Part(last.id, last.firstOffset, Math.max(last.firstOffset, segment.firstOffset()) - 1));
        return new Replay(base, shorter, untilMillis);
    }

    /// The size of the parts, which is an upper bound if the last one ends at a time.
    public long logBytes() {
        return parts.getLast().lastOffset() - base.position().offset();
    }
}
