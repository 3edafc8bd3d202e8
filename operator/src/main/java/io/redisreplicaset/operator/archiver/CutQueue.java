package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.archive.Cut;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.IdlePace;
import io.redisreplicaset.operator.archive.LastCut;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.StreamPosition;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;

/// Decides which of the cuts that were taken are stored, and when. A cut waits until the store has all that it needs.
/// For a shard without new writes it names the last stored position, and so needs no upload of that shard.
///
/// A cut with the data of the last stored one is *idle*, and only the latest of those is kept. It is stored at the
/// [IdlePace], after the shards' idle segments, and before the next cut with writes. Not thread-safe.
final class CutQueue {
    /// The cuts that may wait through an outage of the store. Beyond that the oldest are dropped.
    private static final int MAX_PENDING = 1_000;

    /// A cut whose positions the store can restore.
    ///
    /// @param changes the [StreamTail.LastChange#count] of each shard
    record Ready(Cut cut, Map<Integer, StreamPosition> positions, Map<Integer, Long> changes) {}

    private final Map<Integer, ArchivedStream> streams;
    private final Duration interval;
    private final Deque<CutTaker.Positions> pending = new ArrayDeque<>();
    private Optional<Ready> stored = Optional.empty();
    private Optional<Ready> idle = Optional.empty();
    private long changedMillis;

    /// The latest label of any shard's segments when the last cut was stored.
    private long followedMillis;

    /// Whether the last stored cut is an earlier archiver's, and no later one has been handled.
    private boolean isResuming;

    private boolean isStopping;

    CutQueue(Map<Integer, ArchivedStream> streams, Duration interval) {
        this.streams = streams;
        this.interval = interval;
    }

    /// Continues an archive. The next cut is idle if the streams show no write since this one.
    void continueAfter(Cut cut, Map<Integer, StreamPosition> positions) {
        Map<Integer, Long> changes = new HashMap<>();
        positions.keySet().forEach(shard -> changes.put(shard, 0L));
        stored(new Ready(cut, positions, changes));
        changedMillis = cut.millis();
        isResuming = streams.keySet().containsAll(positions.keySet());
    }

    void add(CutTaker.Positions cut) {
        cut.byShard().forEach((shard, position) -> stream(shard).tail().uploadChangesThrough(position.offset()));
        pending.add(cut);
        if (pending.size() > MAX_PENDING) {
            pending.removeFirst();
        }
    }

    /// The cut to store now, which stays the answer until [#stored] or [#drop]. Any older one lies in a gap, before the
    /// first base, or at a time that the archive has from before the clocks were set back.
    ///
    /// @param isCovered whether the stored cuts have a time
    Optional<Ready> next(LongPredicate isCovered) {
        for (CutTaker.Positions taken : List.copyOf(pending)) {
            Ready ready = isCovered.test(taken.millis()) ? null : ready(taken).orElse(null);
            if (ready != null && !ready.cut.isIdle()) {
                return idle.or(() -> missedIdleCut(ready).filter(missed -> !isCovered.test(missed.cut.millis())))
                        .or(() -> Optional.of(ready));
            }
            if (ready != null) {
                drop(ready);
                idle = Optional.of(ready);
            }
        }
        return idle.map(this::atStoredEnds).filter(this::isDue);
    }

    /// The idle cut that a killed predecessor still had in memory: the data of its last stored cut, up to the first
    /// write that any shard's backlog has.
    private Optional<Ready> missedIdleCut(Ready next) {
        Ready last = stored.filter(_ -> isResuming).orElse(null);
        if (last == null || CutTimeline.standsFor(last.cut, next.cut.millis())) {
            return Optional.empty();
        }
        long millis = next.cut.millis() - 1;
        for (var shard : last.positions.entrySet()) {
            if (!shard.getValue().equals(next.positions.get(shard.getKey()))) {
                millis = Math.min(millis, keptUntilMillis(stream(shard.getKey()), shard.getValue()));
            }
        }
        Cut cut = Cut.of(millis, last.positions, interval).idleSince(last.cut.millis());
        return Optional.of(new Ready(cut, last.positions, last.changes)).filter(_ -> cut.isIdle());
    }

    /// Converts the shard's label to the clock of the cuts, which is that of the first shard.
    private long keptUntilMillis(ArchivedStream stream, StreamPosition position) {
        long label = stream.canRestore(position) ? stream.tail().keptUntilMillis(position) : 0;
        return label == 0
                ? 0
                : label
                        - stream.presentMillis()
                        + streams.values().iterator().next().presentMillis();
    }

    /// Lets an idle cut name the ends of the idle segments that all shards have stored since it was taken.
    private Ready atStoredEnds(Ready ready) {
        Map<Integer, StreamPosition> ends = new HashMap<>();
        for (int shard : ready.positions.keySet()) {
            stream(shard)
                    .read(Timeline::lastSegment)
                    .filter(last -> last.times()
                            .filter(times -> times.toMillis() >= ready.cut.millis())
                            .isPresent())
                    .map(Segment::end)
                    .filter(stream(shard)::canRestore)
                    .ifPresent(end -> ends.put(shard, end));
        }
        return hasSameData(ready, ends)
                ? new Ready(
                        Cut.of(ready.cut.millis(), ends, interval).idleSince(ready.cut.sinceMillis()),
                        ends,
                        ready.changes)
                : ready;
    }

    private Optional<Ready> ready(CutTaker.Positions taken) {
        Map<Integer, StreamPosition> positions = new HashMap<>();
        for (var shard : taken.byShard().entrySet()) {
            Optional<StreamPosition> position = stream(shard.getKey()).storedWithDataOf(shard.getValue());
            if (position.isEmpty()) {
                return Optional.empty();
            }
            positions.put(shard.getKey(), position.get());
        }
        Map<Integer, Long> changes = new HashMap<>();
        positions.keySet().forEach(shard -> changes.put(shard, lastChange(shard).count()));
        long sinceMillis = stored.filter(last -> last.cut.millis() < taken.millis() && hasSameData(last, positions))
                .map(last -> last.cut.millis())
                .orElse(taken.millis());
        return Optional.of(
                new Ready(Cut.of(taken.millis(), positions, interval).idleSince(sinceMillis), positions, changes));
    }

    private boolean hasSameData(Ready last, Map<Integer, StreamPosition> positions) {
        return last.positions.keySet().equals(positions.keySet())
                && last.positions.entrySet().stream().allMatch(then -> {
                    StreamTail.LastChange change = lastChange(then.getKey());
                    StreamPosition now = Objects.requireNonNull(positions.get(then.getKey()));
                    return then.getValue().id().equals(now.id())
                            && then.getValue().offset() >= change.offset()
                            && Objects.equals(last.changes.get(then.getKey()), change.count());
                });
    }

    private boolean isDue(Ready ready) {
        Cut last = stored.orElseThrow().cut;
        long latestMillis = latestSegmentMillis();
        // The cut names the ends of those segments, so that a successor finds the streams where it left them.
        boolean followsSegments = latestMillis != followedMillis
                && latestMillis > last.millis()
                && !CutTimeline.standsFor(last, latestMillis)
                && namesStoredEnds(ready);
        return isStopping
                || followsSegments
                || new IdlePace(interval).storesCut(ready.cut.millis() - last.millis(), last.millis() - changedMillis);
    }

    private boolean namesStoredEnds(Ready ready) {
        return ready.positions.entrySet().stream()
                .allMatch(shard -> stream(shard.getKey()).spool().isEmpty()
                        && stream(shard.getKey())
                                .read(Timeline::lastSegment)
                                .filter(last ->
                                        last.lastOffset() <= shard.getValue().offset())
                                .isPresent());
    }

    private long latestSegmentMillis() {
        return streams.values().stream()
                .mapToLong(stream -> stream.read(Timeline::latestMillis).orElse(0L))
                .max()
                .orElse(0);
    }

    void stored(Ready ready) {
        drop(ready);
        stored = Optional.of(ready);
        changedMillis = ready.cut.isIdle() ? changedMillis : ready.cut.millis();
        followedMillis = latestSegmentMillis();
        ready.positions.forEach((shard, position) -> Optional.ofNullable(streams.get(shard))
                .ifPresent(stream -> stream.tail().wasAt(position, ready.cut.millis())));
    }

    /// Forgets a cut, and those that were taken before it.
    void drop(Ready ready) {
        idle = Optional.empty();
        isResuming = false;
        while (pending.stream().anyMatch(taken -> taken.millis() == ready.cut.millis())) {
            pending.removeFirst();
        }
    }

    /// From now on, an idle cut is due at once.
    void stop() {
        isStopping = true;
    }

    LastCut lastCut() {
        return stored.map(last -> new LastCut(last.cut.millis(), last.positions))
                .orElse(LastCut.NONE);
    }

    /// From the last stored cut to the idle one that waits.
    Optional<Window> idleTime() {
        return idle.map(ready -> new Window(ready.cut.sinceMillis(), ready.cut.millis()));
    }

    private StreamTail.LastChange lastChange(int shard) {
        return stream(shard).tail().lastChange();
    }

    private ArchivedStream stream(int shard) {
        return Objects.requireNonNull(streams.get(shard));
    }
}
