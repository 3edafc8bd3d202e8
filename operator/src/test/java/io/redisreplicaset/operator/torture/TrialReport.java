package io.redisreplicaset.operator.torture;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// The result of one schedule.
///
/// @param acknowledged the number of acknowledged writes
/// @param written the objects that have an acknowledged write
/// @param lost the number of acknowledged writes that were lost, whether or not the mode permits it
/// @param unknown the number of operations with an unknown outcome
/// @param messages the total that all subscribers received; likewise `keyspaceEvents`
/// @param porcupineWrites the acknowledged writes that Porcupine checked; likewise `porcupineReads`
/// @param gapMillis the longest time without an acknowledged write
/// @param bound describes the permitted loss; empty if none is permitted
/// @param violations descriptions, the most severe first; empty if the trial passed
record TrialReport(
        long seed,
        Mode mode,
        Schedule schedule,
        List<InjectedFault> strikes,
        List<String> leftOut,
        int acknowledged,
        Set<String> written,
        int lost,
        int unknown,
        int messages,
        int keyspaceEvents,
        long porcupineWrites,
        long porcupineReads,
        int selfElected,
        long gapMillis,
        String bound,
        List<String> violations,
        String logs) {

    boolean hasPassed() {
        return violations.isEmpty();
    }

    boolean permitsLoss() {
        return mode == Mode.ASYNC || !bound.isEmpty();
    }

    String line() {
        String done = strikes.stream().map(strike -> strike.event().toString()).collect(Collectors.joining("; "));
        return String.format(
                Locale.ROOT,
                "%-4s seed %-5d %-6s %,7d acknowledged %4d lost %4d unknown  gap %5.2f s  %s%s%s%s",
                hasPassed() ? "ok" : "FAIL",
                seed,
                mode.word(),
                acknowledged,
                lost,
                unknown,
                gapMillis / 1_000.0,
                done,
                selfElected == 0 ? "" : "  self-elected: " + selfElected,
                leftOut.isEmpty() ? "" : "  left out: " + String.join(", ", leftOut),
                bound.isEmpty() ? "" : "  (" + bound + ")");
    }
}
