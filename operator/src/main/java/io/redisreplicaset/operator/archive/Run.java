package io.redisreplicaset.operator.archive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Consecutive segments of one replication id, with no gap in their offsets or times. It ends with a segment whose last
/// writes have no mark, so that a replay to any later time has them.
///
/// [ArchiveClock] keeps most jumps of a clock out of the labels. Those that it accepts, and all in archives of 0.4.0,
/// show as a *leap* and a step back, in either order. The labels between the two are false, and lie in no window.
final class Run {
    /// A segment is a leap if it spans this much more than [#LEAP_FACTOR] times the one before it.
    private static final Duration MIN_LEAP = Duration.ofSeconds(30);

    private static final int LEAP_FACTOR = 3;

    /// The time that may pass unlabelled while a clock jumps ahead and back.
    private static final Duration MAX_UNLABELLED = Duration.ofMinutes(10);

    final int index;
    final String id;
    final StreamPosition parent;
    final long firstNumber;

    /// The run whose end it continues.
    private final Optional<Run> previous;

    /// Its times, split at each leap.
    private final List<Window> spans = new ArrayList<>();

    private long lastNumber;
    private long lastOffset;
    private boolean endsAtMark = true;
    private long lastSegmentMillis;

    /// The latest true label of the runs that it continues.
    private long reachedMillis;

    private long trueFromMillis;
    private long trueToMillis = Long.MAX_VALUE;

    Run(int index, Segment first, Optional<Run> previous) {
        this.index = index;
        this.id = first.id();
        this.parent = new StreamPosition(first.parentId(), first.firstOffset() - 1);
        this.firstNumber = first.number();
        this.previous = previous;
        this.lastSegmentMillis = previous.map(run -> run.lastSegmentMillis).orElse(0L);
    }

    long lastNumber() {
        return lastNumber;
    }

    long lastOffset() {
        return lastOffset;
    }

    /// From its first label to its last.
    Optional<Window> times() {
        return spans.isEmpty()
                ? Optional.empty()
                : Optional.of(new Window(
                        spans.getFirst().fromMillis(), spans.getLast().toMillis()));
    }

    /// The part of [#times] that no later label has refuted.
    Optional<Window> trueTimes() {
        return times().map(all ->
                        new Window(Math.max(all.fromMillis(), trueFromMillis), Math.min(all.toMillis(), trueToMillis)))
                .filter(window -> window.fromMillis() <= window.toMillis());
    }

    /// The times that have certainly passed, whether or not their labels are true.
    List<Window> spans() {
        return spans;
    }

    boolean contains(StreamPosition position) {
        return position.id().equals(id) && position.offset() >= parent.offset() && position.offset() <= lastOffset;
    }

    /// Whether a segment begins at its end, or at a failover's fork within it.
    boolean precedes(Segment next) {
        StreamPosition start = new StreamPosition(next.parentId(), next.firstOffset() - 1);
        return contains(start) && (start.offset() == lastOffset || !next.id().equals(id));
    }

    boolean isContinuedBy(Segment next) {
        long stepMillis = times().flatMap(own -> next.times().map(its -> its.fromMillis() - own.toMillis()))
                .orElse(0L);
        return endsAtMark
                && trueToMillis == Long.MAX_VALUE
                && next.id().equals(id)
                && next.firstOffset() == lastOffset + 1
                && stepMillis >= 0
                && stepMillis <= Windows.PRECISION_MILLIS;
    }

    void add(Segment next) {
        lastNumber = next.number();
        lastOffset = next.lastOffset();
        endsAtMark = next.endsAtMark();
        next.times().ifPresent(this::add);
    }

    /// Has the effect of adding the rest of a [Stretch] whose first segment was added last.
    void extendTo(Segment last) {
        lastNumber = last.number();
        lastOffset = last.lastOffset();
        endsAtMark = last.endsAtMark();
        last.times().ifPresent(times -> {
            spans.add(new Window(spans.removeLast().fromMillis(), times.toMillis()));
            lastSegmentMillis = times.millis();
        });
    }

    private void add(Window times) {
        if (spans.isEmpty()) {
            begin(times.fromMillis());
        }
        if (times.millis() > MIN_LEAP.toMillis() + LEAP_FACTOR * lastSegmentMillis) {
            if (times.fromMillis() < reachedMillis - ArchiveClock.TOLERANCE_MILLIS
                    && times.toMillis() >= reachedMillis) {
                // A clock that was behind has been corrected.
                trueFromMillis = times.toMillis();
            }
            spans.add(new Window(times.toMillis(), times.toMillis()));
        } else {
            spans.add(new Window(spans.removeLast().fromMillis(), times.toMillis()));
        }
        lastSegmentMillis = times.millis();
    }

    private void begin(long millis) {
        List<Run> earlier = new ArrayList<>();
        for (Optional<Run> run = previous; run.isPresent(); run = run.get().previous) {
            earlier.add(run.get());
        }
        refuteLeap(earlier, millis);
        reachedMillis = earlier.stream()
                .flatMap(run -> run.trueTimes().stream())
                .mapToLong(Window::toMillis)
                .max()
                .orElse(0);
        spans.add(new Window(millis, millis));
    }

    /// Refutes the labels since a leap, if the clock has now stepped back by as much.
    ///
    /// @param earlier the runs that lead to the label `millis`, the latest first
    private static void refuteLeap(List<Run> earlier, long millis) {
        long sinceLeapMillis = 0;
        long leapToMillis = 0;
        for (int i = 0; i < earlier.size(); i++) {
            for (Window span : earlier.get(i).spans.reversed()) {
                long unlabelledMillis = millis - span.toMillis() - sinceLeapMillis;
                if (millis < leapToMillis - ArchiveClock.TOLERANCE_MILLIS
                        && unlabelledMillis >= -ArchiveClock.TOLERANCE_MILLIS
                        && unlabelledMillis <= MAX_UNLABELLED.toMillis()) {
                    earlier.subList(0, i + 1)
                            .forEach(run -> run.trueToMillis = Math.min(run.trueToMillis, span.toMillis()));
                    return;
                }
                if (span.fromMillis() <= millis) {
                    return;
                }
                sinceLeapMillis += span.millis();
                leapToMillis = span.fromMillis();
            }
        }
    }
}
