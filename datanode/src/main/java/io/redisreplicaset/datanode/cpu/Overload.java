package io.redisreplicaset.datanode.cpu;

/// Suspends the pacing of the JIT compilers for a while when the process keeps being throttled in spite of it. Pacing
/// then protects no request, and only compiled code can end the overload. The first second without an overload ends
/// the suspension.
public final class Overload {
    /// A second is overloaded if at least this share of its periods was throttled.
    private static final double THROTTLED_SHARE = 0.3;

    /// Pacing is suspended once the throttled periods of consecutive overloaded seconds add up to this time. A
    /// burst of one second thus changes nothing.
    private static final double MAX_THROTTLED_SECONDS = 1.5;

    /// Free compilers can cause throttling themselves, so they are paced again after this long even if it continues.
    private static final int SUSPENDED_SECONDS = 5;

    private double throttledSeconds;
    private int suspendedSecondsLeft;

    public void addSecond(double throttledShare) {
        boolean isOverloaded = throttledShare >= THROTTLED_SHARE;
        if (suspendedSecondsLeft > 0) {
            suspendedSecondsLeft = isOverloaded ? suspendedSecondsLeft - 1 : 0;
            return;
        }
        throttledSeconds = isOverloaded ? throttledSeconds + throttledShare : 0;
        if (throttledSeconds >= MAX_THROTTLED_SECONDS) {
            throttledSeconds = 0;
            suspendedSecondsLeft = SUSPENDED_SECONDS;
        }
    }

    public boolean suspendsPacing() {
        return suspendedSecondsLeft > 0;
    }
}
