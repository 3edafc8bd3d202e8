package io.redisreplicaset.operator.archive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what the files of one replication stream can restore. Its memory grows with the failovers and the bases,
/// not with the segments. Not thread-safe.
///
/// Segments form *runs*, each of which continues an earlier one at some offset, or begins after a gap:
///
/// ```
///   base         base
///    ▼            ▼
///    ├── id A ────────┬── lost in an Async failover ──┤            base
///                     └── id B ──────┼── id C ──────────┤   gap     ▼
///                                                                ├── id D ─────
/// ```
///
/// A restore to a time gives the data that the set had then, also if a failover lost some of it later. So a window
/// never shrinks, and lost writes can be recovered.
public final class Timeline {
    /// Consecutive segments of one replication id, with no gap in their offsets or times. It ends with a segment whose
    /// last writes have no mark, so that a replay to any later time has them.
    private static final class Run {
        final int index;
        final String id;
        final StreamPosition parent;
        Optional<Window> times = Optional.empty();
        long lastOffset;
        boolean endsAtMark = true;

        Run(int index, Segment first) {
            this.index = index;
            this.id = first.id();
            this.parent = new StreamPosition(first.parentId(), first.firstOffset() - 1);
        }

        boolean isContinuedBy(Segment next) {
            long stepMillis = times.flatMap(own -> next.times().map(its -> its.fromMillis() - own.toMillis()))
                    .orElse(0L);
            return endsAtMark
                    && next.id().equals(id)
                    && next.firstOffset() == lastOffset + 1
                    && stepMillis >= 0
                    && stepMillis <= Windows.PRECISION_MILLIS;
        }

        void add(Segment next) {
            lastOffset = next.lastOffset();
            endsAtMark = next.endsAtMark();
            next.times()
                    .ifPresent(its ->
                            times = Optional.of(new Window(times.orElse(its).fromMillis(), its.toMillis())));
        }

        boolean contains(StreamPosition position) {
            return position.id().equals(id) && position.offset() >= parent.offset() && position.offset() <= lastOffset;
        }
    }

    private final List<Run> runs = new ArrayList<>();
    private final List<Base> bases = new ArrayList<>();
    private Optional<Segment> last = Optional.empty();

    /// Adds the next segment, in the order of their numbers. Those of two archivers may overlap.
    public void add(Segment segment) {
        Run run = runs.reversed().stream()
                .filter(each -> each.isContinuedBy(segment))
                .findFirst()
                .orElseGet(() -> new Run(runs.size(), segment));
        if (run.index == runs.size()) {
            runs.add(run);
        }
        run.add(segment);
        last = Optional.of(segment);
    }

    public void add(Base base) {
        bases.add(base);
    }

    /// The segment that an archiver continues.
    public Optional<Segment> lastSegment() {
        return last;
    }

    /// The last archived time, even if it cannot be restored.
    public Optional<Long> latestMillis() {
        return latestRun().flatMap(run -> run.times).map(Window::toMillis);
    }

    /// Segment numbers do not order two archivers' files, and clocks may differ or be set back. So times decide only
    /// between replication ids of which neither continues the other, and offsets within one id.
    private Optional<Run> latestRun() {
        List<Run> timed = runs.stream().filter(run -> run.times.isPresent()).toList();
        List<StreamPosition> forks = timed.stream()
                .filter(run -> !run.parent.id().equals(run.id))
                .map(run -> run.parent)
                .toList();
        return timed.stream()
                .filter(run -> forks.stream().noneMatch(run::contains))
                .max(Comparator.comparingLong(run -> run.times.orElseThrow().toMillis()))
                .flatMap(newest -> timed.stream()
                        .filter(run -> run.id.equals(newest.id))
                        .max(Comparator.<Run>comparingLong(run -> run.lastOffset)
                                .thenComparingInt(run -> run.index)));
    }

    public Windows windows() {
        return Windows.of(runs.stream().flatMap(run -> window(run).stream()).toList());
    }

    private Optional<Window> window(Run run) {
        Optional<Long> restorableFrom = to(run.parent, run.index).isPresent()
                ? Optional.of(0L)
                : basesIn(run).map(Base::millis).min(Comparator.naturalOrder());
        return run.times
                .flatMap(times ->
                        restorableFrom.map(from -> new Window(Math.max(from, times.fromMillis()), times.toMillis())))
                .filter(window -> window.fromMillis() <= window.toMillis());
    }

    /// Whether any segment has this time, whether or not it can be restored.
    public boolean hasSegmentAt(long millis) {
        return Windows.of(runs.stream().flatMap(run -> run.times.stream()).toList())
                .contains(millis);
    }

    // ---- Planning a restore

    /// Plans a restore to a time; empty if it is outside the windows. Of two runs that have the time, as after a
    /// clock was set back, the later one counts.
    public Optional<Replay> at(long millis) {
        return inWindow(millis, 0)
                .or(() -> inWindow(millis, Windows.PRECISION_MILLIS)
                        .filter(_ -> windows().contains(millis)));
    }

    private Optional<Replay> inWindow(long millis, long slackMillis) {
        return runs.reversed().stream()
                .filter(run -> run.times
                        .filter(times -> millis >= times.fromMillis() && millis <= times.toMillis() + slackMillis)
                        .isPresent())
                .flatMap(run -> at(run, millis).stream())
                .findFirst();
    }

    /// Plans a restore to [#latestMillis].
    public Optional<Replay> latest() {
        return latestRun().flatMap(run -> run.times.flatMap(times -> at(run, times.toMillis())));
    }

    private Optional<Replay> at(Run run, long millis) {
        Optional<Long> until = Optional.of(millis);
        return newest(basesIn(run).filter(base -> base.millis() <= millis))
                .map(base -> new Replay(base, List.of(part(run, base.position().offset(), run.lastOffset)), until))
                .or(() -> to(run.parent, run.index).map(before -> {
                    List<Replay.Part> parts = new ArrayList<>(before.parts());
                    parts.add(part(run, run.parent.offset(), run.lastOffset));
                    return new Replay(before.base(), parts, until);
                }));
    }

    /// Plans a restore to a position; empty unless a base and all bytes since then are there.
    public Optional<Replay> to(StreamPosition position) {
        return to(position, runs.size());
    }

    /// Walks back through the runs before `limit` until it reaches a base.
    private Optional<Replay> to(StreamPosition position, int limit) {
        List<Replay.Part> parts = new ArrayList<>();
        StreamPosition at = position;
        Optional<Run> found = locate(at, limit);
        while (found.isPresent()) {
            Run run = found.get();
            long offset = at.offset();
            Optional<Base> base =
                    newest(basesIn(run).filter(each -> each.position().offset() <= offset));
            if (base.isPresent()) {
                parts.addFirst(part(run, base.get().position().offset(), offset));
                return Optional.of(new Replay(base.get(), parts, Optional.empty()));
            }
            long joinedAt = Math.min(offset, run.parent.offset());
            parts.addFirst(part(run, joinedAt, offset));
            at = new StreamPosition(run.parent.id(), joinedAt);
            found = locate(at, run.index);
        }
        // Retention may have deleted every segment before a base.
        StreamPosition start = at;
        return newest(bases.stream().filter(base -> base.position().equals(start)))
                .filter(_ -> !parts.isEmpty())
                .map(base -> new Replay(base, parts, Optional.empty()));
    }

    /// Finds the run with a position. The bytes before the first run of a replication id are its parent's.
    private Optional<Run> locate(StreamPosition position, int limit) {
        List<Run> earlier = runs.subList(0, limit).reversed();
        return earlier.stream()
                .filter(run -> run.contains(position))
                .findFirst()
                .or(() -> earlier.stream()
                        .filter(run -> run.id.equals(position.id())
                                && !run.parent.id().equals(run.id)
                                && position.offset() < run.parent.offset())
                        .findFirst());
    }

    private Stream<Base> basesIn(Run run) {
        return bases.stream().filter(base -> run.contains(base.position()));
    }

    private static Optional<Base> newest(Stream<Base> bases) {
        return bases.max(
                Comparator.<Base>comparingLong(base -> base.position().offset()).thenComparingLong(Base::millis));
    }

    private static Replay.Part part(Run run, long afterOffset, long lastOffset) {
        return new Replay.Part(run.id, afterOffset + 1, lastOffset);
    }

    /// Decides which files a restore to `floorMillis` or any later time does not need.
    public Expiry expiry(long floorMillis) {
        Set<Base> needed = runs.stream()
                .flatMap(run -> window(run)
                        .filter(window -> window.toMillis() >= floorMillis)
                        .flatMap(window -> at(run, Math.max(floorMillis, window.fromMillis())))
                        .stream())
                .map(Replay::base)
                .collect(Collectors.toSet());
        return new Expiry(floorMillis, needed);
    }
}
