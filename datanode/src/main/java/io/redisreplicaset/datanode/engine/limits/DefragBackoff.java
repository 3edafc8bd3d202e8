package io.redisreplicaset.datanode.engine.limits;

/// Delays an urgent defragmentation pass if the previous one has freed nothing. Writes wait during a pass, so they
/// would starve if a futile one were repeated at once.
final class DefragBackoff {
    static final long BACKOFF_NANOS = 100_000_000;

    /// A pass after which the store was this much smaller has succeeded, even if writes have filled it again since.
    private static final long SUCCESS_BYTES = 1 << 20;

    private static final long JUDGED = Long.MAX_VALUE;

    private long nextPassNanos;

    /// The store's size when the last pass began, or [#JUDGED].
    private long takenBeforePass = JUDGED;

    DefragBackoff(long nowNanos) {
        nextPassNanos = nowNanos;
    }

    void passBegan(long takenBytes) {
        takenBeforePass = takenBytes;
    }

    /// Must also be called while memory is plentiful.
    void observe(long takenBytes) {
        if (takenBytes <= takenBeforePass - SUCCESS_BYTES) {
            takenBeforePass = JUDGED;
        }
    }

    /// Must not be called while a pass runs.
    boolean allowsPass(long takenBytes, long nowNanos) {
        if (takenBytes >= takenBeforePass) {
            nextPassNanos = nowNanos + BACKOFF_NANOS;
        }
        takenBeforePass = JUDGED;
        return nowNanos - nextPassNanos >= 0;
    }
}
