package io.redisreplicaset.datanode.linux;

/// Decides whether a thread polls for work before it sleeps. Unsuccessful polls back off exponentially, so an
/// idle node uses almost no CPU.
public final class PollBackoff {
    /// When polling keeps finding no work, the thread skips it up to this many times before trying again.
    private static final int MAX_SKIPPED_POLLS = 64;

    /// The number of unsuccessful polls tolerated before backoff starts.
    private static final int TOLERATED_MISSES = 2;

    private int misses;
    private int pollsToSkip;

    /// Whether to poll this time. Call it once before each sleep.
    public boolean isWorthTrying() {
        if (pollsToSkip > 0) {
            pollsToSkip--;
            return false;
        }
        return true;
    }

    public void recordHit() {
        misses = Math.max(0, misses - 1);
    }

    public void recordMiss() {
        misses = Math.min(misses + 1, TOLERATED_MISSES + Integer.numberOfTrailingZeros(MAX_SKIPPED_POLLS) + 1);
        pollsToSkip = misses <= TOLERATED_MISSES ? 0 : 1 << (misses - TOLERATED_MISSES - 1);
    }
}
