package io.redisreplicaset.operator.archive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what the files of one replication stream can restore. Its memory grows with the failovers and gaps, not
/// with the segments or bases. Not thread-safe.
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
/// never shrinks, and lost writes can be recovered. Offsets and segment numbers order the runs; times only label them.
public final class Timeline {
    /// Beyond this many bases, it keeps only those that decide a window. A daily base never gets there.
    private static final int MAX_BASES = 64;

    /// The bases to keep whose segments may still be uploaded.
    private static final int MAX_BASES_AHEAD = 4;

    private static final Comparator<Base> BY_POSITION =
            Comparator.<Base>comparingLong(base -> base.position().offset()).thenComparingLong(Base::millis);

    private final List<Run> runs = new ArrayList<>();
    private final List<Stretch> stretches = new ArrayList<>();
    private final Set<Base> bases = new LinkedHashSet<>();
    private final LossFinder losses = new LossFinder();
    private Optional<Run> lastRun = Optional.empty();
    private boolean hasAllBases = true;
    private int basesLimit = MAX_BASES;

    /// Rebuilds a timeline. It keeps all of the outline's bases until another is added.
    public static Timeline of(StreamOutline outline) {
        Timeline timeline = new Timeline();
        outline.log().stretches().forEach(timeline::add);
        timeline.bases.addAll(outline.bases());
        timeline.hasAllBases = outline.hasAllBases();
        return timeline;
    }

    public StreamOutline outline() {
        return new StreamOutline(new LogOutline(List.copyOf(stretches)), bases(), hasAllBases);
    }

    /// Adds the next segment, in the order of their numbers. Those of two archivers may overlap.
    public void add(Segment segment) {
        Run run = runs.reversed().stream()
                .filter(each -> each.isContinuedBy(segment))
                .findFirst()
                .orElseGet(() -> new Run(
                        runs.size(),
                        segment,
                        runs.reversed().stream()
                                .filter(each -> each.precedes(segment))
                                .findFirst()));
        if (run.index == runs.size()) {
            runs.add(run);
        }
        int spans = run.spans().size();
        run.add(segment);
        losses.add(segment);
        boolean extendsStretch = lastRun.equals(Optional.of(run))
                && run.spans().size() == spans
                && lastSegment()
                        .filter(last -> last.number() + 1 == segment.number())
                        .flatMap(Segment::times)
                        .isPresent()
                && segment.times().isPresent();
        stretches.add(new Stretch(extendsStretch ? stretches.removeLast().first() : segment, segment));
        lastRun = Optional.of(run);
    }

    private void add(Stretch stretch) {
        add(stretch.first());
        if (!stretch.last().equals(stretch.first())) {
            lastRun.orElseThrow().extendTo(stretch.last());
            losses.add(stretch.last());
            stretches.add(new Stretch(stretches.removeLast().first(), stretch.last()));
        }
    }

    /// Adds a base, which should follow its segments.
    public void add(Base base) {
        bases.add(base);
        if (bases.size() > basesLimit) {
            thinBases();
        }
    }

    /// Keeps the first and the last base of each run. The others only shorten replays.
    public void thinBases() {
        if (bases.size() <= MAX_BASES) {
            return;
        }
        Set<Base> kept = new HashSet<>();
        Set<Base> outside = new HashSet<>(bases);
        for (Run run : runs) {
            List<Base> own = basesIn(run).toList();
            own.forEach(outside::remove);
            own.stream().min(Comparator.comparingLong(Base::millis)).ifPresent(kept::add);
            own.stream().min(BY_POSITION).ifPresent(kept::add);
            newest(own.stream()).ifPresent(kept::add);
            bases.stream().filter(base -> base.position().equals(run.parent)).forEach(kept::add);
        }
        outside.stream()
                .sorted(Comparator.comparingLong(Base::millis).reversed())
                .limit(MAX_BASES_AHEAD)
                .forEach(kept::add);
        hasAllBases &= !bases.retainAll(kept);
        basesLimit = Math.max(MAX_BASES, 2 * bases.size());
    }

    /// Of more than [#MAX_BASES], only some.
    public List<Base> bases() {
        return List.copyOf(bases);
    }

    public LossFinder losses() {
        return losses;
    }

    /// The segment that an archiver continues.
    public Optional<Segment> lastSegment() {
        return stretches.isEmpty()
                ? Optional.empty()
                : Optional.of(stretches.getLast().last());
    }

    /// The last archived time, even if it cannot be restored.
    public Optional<Long> latestMillis() {
        return latestRun().flatMap(Run::times).map(Window::toMillis);
    }

    /// Segment numbers do not order two archivers' files. So they decide only between replication ids of which neither
    /// continues the other, and offsets within one id.
    private Optional<Run> latestRun() {
        List<Run> timed = runs.stream().filter(run -> run.times().isPresent()).toList();
        List<StreamPosition> forks = timed.stream()
                .filter(run -> !run.parent.id().equals(run.id))
                .map(run -> run.parent)
                .toList();
        return timed.stream()
                .filter(run -> forks.stream().noneMatch(run::contains))
                .max(Comparator.comparingLong(Run::lastNumber))
                .flatMap(newest -> timed.stream()
                        .filter(run -> run.id.equals(newest.id))
                        .max(Comparator.comparingLong(Run::lastOffset).thenComparingInt(run -> run.index)));
    }

    /// Whether the stream had one position before another. A replication id that has expired precedes all others.
    public boolean isBefore(StreamPosition one, StreamPosition other) {
        return one.id().equals(other.id()) ? one.offset() < other.offset() : firstRunOf(one) < firstRunOf(other);
    }

    private int firstRunOf(StreamPosition position) {
        return runs.stream()
                .filter(run -> run.id.equals(position.id()))
                .mapToInt(run -> run.index)
                .findFirst()
                .orElse(-1);
    }

    public Windows windows() {
        return Windows.of(runs.stream().flatMap(run -> window(run).stream()).toList());
    }

    private Optional<Window> window(Run run) {
        Optional<Long> restorableFrom = to(run.parent, run.index).isPresent()
                ? Optional.of(0L)
                : basesIn(run).map(Base::millis).min(Comparator.naturalOrder());
        return run.trueTimes()
                .flatMap(times ->
                        restorableFrom.map(from -> new Window(Math.max(from, times.fromMillis()), times.toMillis())))
                .filter(window -> window.fromMillis() <= window.toMillis());
    }

    /// Whether any segment has this time, whether or not it can be restored.
    public boolean hasSegmentAt(long millis) {
        return Windows.of(runs.stream().flatMap(run -> run.trueTimes().stream()).toList())
                .contains(millis);
    }

    /// Whether there are segments both at or before a time, and at or after it.
    public boolean spans(long millis) {
        List<Window> times = runs.stream().flatMap(run -> run.times().stream()).toList();
        return times.stream().anyMatch(window -> window.fromMillis() <= millis)
                && times.stream().anyMatch(window -> window.toMillis() >= millis);
    }

    // ---- Planning a restore

    /// Plans a restore to a time; empty if it is outside the windows. Of two runs that have the time, the earlier one
    /// counts, so that no later segment changes what a time restores.
    public Optional<Replay> at(long millis) {
        // Windows that nearly touch are joined. The run before a joint has the times in it.
        Optional<Run> beforeJoint = Optional.empty();
        long jointMillis = millis - Windows.PRECISION_MILLIS;
        for (Run run : runs) {
            Window window = window(run).orElse(null);
            if (window == null) {
                continue;
            }
            if (window.contains(millis)) {
                return at(run, millis);
            }
            if (window.toMillis() < millis && window.toMillis() >= jointMillis) {
                beforeJoint = Optional.of(run);
                jointMillis = window.toMillis();
            } else if (beforeJoint.isPresent()
                    && window.fromMillis() > millis
                    && window.fromMillis() - jointMillis <= Windows.PRECISION_MILLIS) {
                break;
            }
        }
        return beforeJoint.filter(_ -> windows().contains(millis)).flatMap(run -> at(run, millis));
    }

    /// Plans a restore to [#latestMillis].
    public Optional<Replay> latest() {
        return latestRun().flatMap(run -> run.times().flatMap(times -> at(run, times.toMillis())));
    }

    private Optional<Replay> at(Run run, long millis) {
        Optional<Long> until = Optional.of(millis);
        return newest(basesIn(run).filter(base -> base.millis() <= millis))
                .map(base -> new Replay(base, List.of(part(run, base.position().offset(), run.lastOffset())), until))
                .or(() -> to(run.parent, run.index).map(before -> {
                    List<Replay.Part> parts = new ArrayList<>(before.parts());
                    parts.add(part(run, run.parent.offset(), run.lastOffset()));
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
        return bases.max(BY_POSITION);
    }

    private static Replay.Part part(Run run, long afterOffset, long lastOffset) {
        return new Replay.Part(run.id, afterOffset + 1, lastOffset);
    }

    /// Decides which files a restore to `floorMillis` or any later time does not need.
    public Expiry expiry(long floorMillis) {
        int first = firstRunSince(floorMillis);
        List<Run> kept = runs.subList(first, runs.size());
        Set<Base> needed = kept.stream()
                .flatMap(run -> window(run)
                        .filter(window -> window.toMillis() >= floorMillis)
                        .flatMap(window -> at(run, Math.max(floorMillis, window.fromMillis())))
                        .stream())
                .map(Replay::base)
                .collect(Collectors.toSet());
        Set<Base> outlived = runs.subList(0, first).stream()
                .flatMap(this::basesIn)
                .filter(base -> kept.stream().noneMatch(run -> run.contains(base.position())))
                .collect(Collectors.toSet());
        return new Expiry(floorMillis, needed, first == 0 ? 0 : kept.getFirst().firstNumber, outlived);
    }

    /// The index of the newest [Run] that, with all after it, spans more than the retained time; 0 if there is none.
    /// The runs before it have expired, even if a wrong clock has put their labels in the future.
    private int firstRunSince(long floorMillis) {
        long keptMillis = Math.max(0, latestMillis().orElse(floorMillis) - floorMillis);
        List<Window> passed = List.of();
        for (Run run : runs.reversed()) {
            passed = Windows.of(
                            Stream.concat(passed.stream(), run.spans().stream()).toList())
                    .list();
            if (passed.stream().mapToLong(Window::millis).sum() > keptMillis) {
                return run.index;
            }
        }
        return 0;
    }
}
