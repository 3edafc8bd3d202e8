package io.redisreplicaset.datanode.cpu;

/// Decides whether the CPU limit is too low for the load, from the seconds of the last minute in which the kernel
/// throttled the process. Background work keeps to the budget, so lasting throttling comes from requests.
public final class ThrottleHistory {
    private static final long WINDOW_MASK = (1L << 60) - 1;

    /// The limit is too low from this many throttled seconds, until at most `RECOVERED_SECONDS` are left. The gap
    /// keeps the status from flapping.
    private static final int TOO_LOW_SECONDS = 20;

    private static final int RECOVERED_SECONDS = 5;

    /// One bit per second, the latest one lowest.
    private long throttledSeconds;

    private boolean isLimitTooLow;

    public void addSecond(boolean wasThrottled) {
        throttledSeconds = (throttledSeconds << 1 | (wasThrottled ? 1 : 0)) & WINDOW_MASK;
        int count = Long.bitCount(throttledSeconds);
        isLimitTooLow = isLimitTooLow ? count > RECOVERED_SECONDS : count >= TOO_LOW_SECONDS;
    }

    /// Forgets the past, which says nothing about a new limit.
    public void clear() {
        throttledSeconds = 0;
        isLimitTooLow = false;
    }

    public boolean isLimitTooLow() {
        return isLimitTooLow;
    }
}
