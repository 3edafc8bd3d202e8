package io.redisreplicaset.operator.torture;

import java.util.Locale;

/// The running totals of a torture run. Thread-safe.
final class Summary {
    private long begun;
    private int schedules;
    private int failed;
    private int strikes;
    private long acknowledged;
    private long lost;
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
        failed += report.hasPassed() ? 0 : 1;
        strikes += report.strikes().size();
        acknowledged += report.acknowledged();
        lost += report.lost();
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

    synchronized long lost() {
        return lost;
    }

    synchronized String describe() {
        return String.format(
                Locale.ROOT,
                "%d schedules with %d faults, %d failed; %,d acknowledged writes, %,d lost, %,d operations of unknown"
                        + " outcome; %,d messages and %,d keyspace events received; longest gap %.2f s",
                schedules,
                strikes,
                failed,
                acknowledged,
                lost,
                unknown,
                messages,
                keyspaceEvents,
                longestGapMillis / 1_000.0);
    }
}
