package io.redisreplicaset.operator.archiver;

import java.time.Duration;

/// Decides when a difference between a store and what is known of it may cause a listing of all files. The first does
/// so at once; a store that keeps losing files gets a budget. Not thread-safe.
final class ReloadPace {
    private static final Duration TIME_PER_PAGE = Duration.ofSeconds(15);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private boolean isStale;
    private long dueSteadyMillis = Long.MIN_VALUE;

    void staleIf(boolean differs) {
        isStale |= differs;
    }

    /// Returns whether to list now, and if so counts the attempt.
    boolean tryToBegin(long steadyMillis, long pages) {
        if (!isStale || steadyMillis < dueSteadyMillis) {
            return false;
        }
        dueSteadyMillis = steadyMillis + Math.min(pages * TIME_PER_PAGE.toMillis(), MAX_PAUSE.toMillis());
        return true;
    }

    void succeeded() {
        isStale = false;
    }
}
