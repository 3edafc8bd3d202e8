package io.redisreplicaset.datanode.cpu;

/// Suspends the pacing of the JIT compilers for a while when the process keeps being throttled in spite of it. Pacing
/// then protects no request, and only compiled code can end the overload.
public final class Overload {
    /// A second is overloaded if at least this share of its periods was throttled.
    private static final double THROTTLED_SHARE = 0.3;

    /// Pacing is suspended once the throttled periods of consecutive overloaded seconds add up to this time. A
    /// burst of one second thus changes nothing.
    private static final double MAX_THROTTLED_SECONDS = 1.5;

    /// A second without an overload ends a suspension, but free compilers can cause throttling themselves. So the
    /// suspensions start at one second and double up to this, and one does not outlast a short burst by much.
    private static final int MAX_SUSPENDED_SECONDS = 5;

    private double throttledSeconds;
    private int suspendedSecondsLeft;
    private int nextSuspendedSeconds = 1;

    public void addSecond(double throttledShare) {
        if (throttledShare < THROTTLED_SHARE) {
            throttledSeconds = 0;
            suspendedSecondsLeft = 0;
            nextSuspendedSeconds = 1;
        } else if (suspendedSecondsLeft > 0) {
            suspendedSecondsLeft--;
        } else {
            throttledSeconds += throttledShare;
            if (throttledSeconds >= MAX_THROTTLED_SECONDS) {
                suspend();
            }
        }
    }

    private void suspend() {
        throttledSeconds = 0;
        suspendedSecondsLeft = nextSuspendedSeconds;
        nextSuspendedSeconds = Math.min(2 * nextSuspendedSeconds, MAX_SUSPENDED_SECONDS);
    }

    public boolean suspendsPacing() {
        return suspendedSecondsLeft > 0;
    }
}
