package io.redisreplicaset.operator.torture;

import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The running totals of a torture run. Thread-safe.
final class Summary {
    /// The objects without an acknowledged write. Their checks prove nothing, as when a command is always refused.
    private final Set<String> unwritten = Stream.of(
                    Stream.of(ElementContainer.values()).map(container -> container.key),
                    Stream.of(GrowingList.values()).map(list -> list.key),
                    Stream.of(Counter.values()).map(counter -> counter.object))
            .flatMap(names -> names)
            .collect(Collectors.toCollection(TreeSet::new));

    private long begun;
    private int schedules;
    private int failed;
    private int strikes;
    private int selfElected;
    private long acknowledged;
    private long lost;
    private long guaranteed;
    private long guaranteedLost;
    private long porcupineWrites;
    private long porcupineReads;
    private long unknown;
    private long messages;
    private long keyspaceEvents;
    private long longestGapMillis;
    private boolean isBroken;

    /// The number of the next schedule, from 0 up.
    synchronized long next() {
        return begun++;
    }

    synchronized void add(TrialReport report) {
        schedules++;
        selfElected += report.selfElected();
        failed += report.hasPassed() ? 0 : 1;
        strikes += report.strikes().size();
        acknowledged += report.acknowledged();
        unwritten.removeAll(report.written());
        lost += report.lost();
        if (!report.permitsLoss()) {
            guaranteed += report.acknowledged();
            guaranteedLost += report.lost();
        }
        porcupineWrites += report.porcupineWrites();
        porcupineReads += report.porcupineReads();
        unknown += report.unknown();
        messages += report.messages();
        keyspaceEvents += report.keyspaceEvents();
        longestGapMillis = Math.max(longestGapMillis, report.gapMillis());
    }

    /// Records a failure of the harness itself, which invalidates the results.
    synchronized void breakDown() {
        isBroken = true;
    }

    synchronized boolean isBroken() {
        return isBroken;
    }

    synchronized int failed() {
        return failed;
    }

    synchronized int selfElected() {
        return selfElected;
    }

    synchronized long lost() {
        return lost;
    }

    /// The acknowledged writes of the schedules that may lose none.
    synchronized long guaranteed() {
        return guaranteed;
    }

    synchronized String describeGuaranteed(double seconds) {
        return String.format(
                Locale.ROOT,
                "where no loss is allowed: %,d of %,d acknowledged writes lost, in %.0f s (%,.0f writes a second)",
                guaranteedLost,
                guaranteed,
                seconds,
                guaranteed / seconds);
    }

    synchronized String describePorcupine() {
        return String.format(
                Locale.ROOT, "Porcupine checked %,d writes and %,d reads", porcupineWrites, porcupineReads);
    }

    synchronized String describe() {
        return String.format(
                Locale.ROOT,
                "%d schedules with %d faults, %d failed; %,d acknowledged writes, %,d lost, %,d operations of unknown"
                        + " outcome; %,d messages and %,d keyspace events received; longest gap %.2f s%s",
                schedules,
                strikes,
                failed,
                acknowledged,
                lost,
                unknown,
                messages,
                keyspaceEvents,
                longestGapMillis / 1_000.0,
                unwritten.isEmpty() ? "" : "; never written: " + String.join(", ", unwritten));
    }
}
