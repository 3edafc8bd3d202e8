package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.IdlePace;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Window;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The part of one stream that follows its finished segments. It decides when the open segment ends, and knows how far
/// the data has stayed that of a stored one. Times are labels, unless they are called steady. Thread-safe.
final class StreamTail {
    /// The PINGs and messages that may wait in an idle segment: half of the smallest backlog, from which a successor
    /// must be able to read them again.
    static final long MAX_IDLE_BYTES = 8 * 1024;

    /// Bounds [#idleAfter] while uploads fail.
    private static final int MAX_IDLE_SPANS = 64;

    private static final long NO_OFFSET = Long.MAX_VALUE;

    /// A part of the stream without writes, from the end of a segment to a mark.
    record IdleSpan(StreamPosition from, long toOffset, Window times) {
        boolean contains(StreamPosition position) {
            return position.id().equals(from.id())
                    && position.offset() >= from.offset()
                    && position.offset() <= toOffset;
        }
    }

    /// The latest finished segment that had a write or ended a window.
    ///
    /// @param count how many such segments this archiver has finished
    /// @param offset its last offset. Before the first such segment, the offset at which this archiver began
    record LastChange(long count, long offset) {}

    private final IdlePace pace;

    /// By the number of the segment that they follow.
    private final NavigableMap<Long, IdleSpan> idleAfter = new TreeMap<>();

    private LastChange lastChange = new LastChange(0, 0);
    private Optional<StreamPosition> storedCutPosition = Optional.empty();
    private long storedCutMillis;

    // Where this archiver began, and its last mark before the first change.
    private Optional<StreamPosition> start = Optional.empty();
    private long startLastedUntilMillis;

    // The open segment.
    private boolean hasChanges;
    private boolean isInIdleSpan;
    private long beganSteadyMillis;
    private long wantedOffset = NO_OFFSET;
    private long cutOffset = NO_OFFSET;

    private long idleSinceSteadyMillis;
    private long previousMillis;

    /// @param interval the longest time for which a write waits in the open segment
    StreamTail(Duration interval) {
        this.pace = new IdlePace(interval);
    }

    /// Continues an archive. Its files do not show which of them have writes.
    synchronized void continueAfter(Optional<Segment> last) {
        last.ifPresent(segment -> lastChange = new LastChange(0, segment.lastOffset()));
        start = last.map(Segment::end);
    }

    /// A connection's first segment ends at once, so that a gap gets its base without delay.
    synchronized void connected() {
        isInIdleSpan = false;
        wantedOffset = 0;
        cutOffset = NO_OFFSET;
    }

    /// Ends the segment as soon as it has this offset.
    synchronized void uploadThrough(long offset) {
        wantedOffset = later(wantedOffset, offset);
    }

    /// Like [#uploadThrough], unless the last finished segment has the same data.
    synchronized void uploadChangesThrough(long offset) {
        cutOffset = later(cutOffset, offset);
    }

    private static long later(long wanted, long offset) {
        return wanted == NO_OFFSET ? offset : Math.max(wanted, offset);
    }

    /// Notes that the open segment has a command that a restore would replay, or begins another stream.
    synchronized void changed() {
        hasChanges = true;
        isInIdleSpan = false;
    }

    /// Notes a mark, and returns whether the segment should end there.
    synchronized boolean marked(StreamPosition position, long millis, long steadyMillis) {
        if (lastChange.count == 0 && !hasChanges) {
            startLastedUntilMillis = millis;
        }
        boolean isWanted = position.offset() >= wantedOffset || (position.offset() >= cutOffset && !isInIdleSpan);
        wantedOffset = position.offset() >= wantedOffset ? NO_OFFSET : wantedOffset;
        cutOffset = position.offset() >= cutOffset ? NO_OFFSET : cutOffset;
        boolean isLate = pace.hasLasted(steadyMillis - beganSteadyMillis, previousMillis);
        if (!isInIdleSpan) {
            return isWanted || isLate;
        }
        IdleSpan span = idleAfter.lastEntry().getValue();
        StreamPosition from = span.from;
        idleAfter.put(
                idleAfter.lastKey(),
                new IdleSpan(from, position.offset(), new Window(span.times.fromMillis(), millis)));
        return isWanted
                || (isLate && position.offset() - from.offset() > MAX_IDLE_BYTES)
                || pace.endsSegment(
                        beganSteadyMillis, steadyMillis, beganSteadyMillis - idleSinceSteadyMillis, previousMillis);
    }

    synchronized void finished(Segment segment, long steadyMillis) {
        boolean isChange = hasChanges || !segment.endsAtMark();
        if (isChange) {
            lastChange = new LastChange(lastChange.count + 1, segment.lastOffset());
        }
        if (isChange || idleAfter.isEmpty()) {
            idleSinceSteadyMillis = steadyMillis;
        }
        hasChanges = false;
        isInIdleSpan = false;
        beganSteadyMillis = steadyMillis;
        segment.times().filter(_ -> segment.endsAtMark()).ifPresent(times -> {
            isInIdleSpan = true;
            previousMillis = times.toMillis() - times.fromMillis();
            idleAfter.put(
                    segment.number(),
                    new IdleSpan(segment.end(), segment.lastOffset(), new Window(times.toMillis(), times.toMillis())));
        });
        if (idleAfter.size() > MAX_IDLE_SPANS) {
            idleAfter.pollFirstEntry();
        }
    }

    /// What has followed a segment without changing its data. It grows only until the next segment is finished, so an
    /// upload that fails shows as a lag.
    synchronized Optional<IdleSpan> idleAfter(Segment stored) {
        return Optional.ofNullable(idleAfter.get(stored.number())).filter(span -> span.from.equals(stored.end()));
    }

    synchronized LastChange lastChange() {
        return lastChange;
    }

    /// The time until which the stream kept the data of a position, if this archiver began there; otherwise 0.
    synchronized long keptUntilMillis(StreamPosition position) {
        return start.filter(position::equals).isPresent() ? startLastedUntilMillis : 0;
    }

    /// Notes a stored cut.
    synchronized void wasAt(StreamPosition position, long millis) {
        storedCutPosition = Optional.of(position);
        storedCutMillis = millis;
    }

    /// The time of the last stored cut if it names this position; otherwise 0.
    synchronized long cutMillisAt(StreamPosition position) {
        return storedCutPosition.filter(position::equals).isPresent() ? storedCutMillis : 0;
    }
}
