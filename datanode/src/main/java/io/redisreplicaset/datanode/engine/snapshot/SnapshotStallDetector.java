package io.redisreplicaset.datanode.engine.snapshot;

/// Detects a snapshot job that is stalled on a hung disk. The caller passes in the time.
final class SnapshotStallDetector {
    /// The stall timeout. One step writes at most a few megabytes, which even a slow disk finishes sooner.
    static final long LIMIT_SECONDS = 10;

    private static final long LIMIT_NANOS = LIMIT_SECONDS * 1_000_000_000L;

    /// A longer gap between checks means that the whole process was paused, so the stall timer restarts.
    private static final long PROCESS_PAUSE_NANOS = 2_000_000_000L;

    private long steps = -1;
    private long sinceNanos;
    private long lastCheckNanos;

    SnapshotStallDetector(long nowNanos) {
        this.sinceNanos = nowNanos;
        this.lastCheckNanos = nowNanos;
    }

    /// Returns whether the snapshot job has made no progress for longer than `LIMIT_NANOS`.
    ///
    /// @param stepsNow the snapshot job's progress counter
    boolean isStalled(long stepsNow, long nowNanos) {
        if (stepsNow != steps || nowNanos - lastCheckNanos > PROCESS_PAUSE_NANOS) {
            steps = stepsNow;
            sinceNanos = nowNanos;
        }
        lastCheckNanos = nowNanos;
        return nowNanos - sinceNanos > LIMIT_NANOS;
    }
}
