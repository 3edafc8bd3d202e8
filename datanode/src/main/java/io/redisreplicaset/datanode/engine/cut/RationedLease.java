package io.redisreplicaset.datanode.engine.cut;

/// A lease with a maximum duration, followed by a rest in proportion to its use. It bounds the share of time for
/// which even a faulty or hostile backup Job can hold something up.
final class RationedLease {
    private final long maxNanos;
    private final int restFactor;

    private boolean isHeld;
    private long holder;
    private long sinceNanos;
    private long availableAtNanos;

    /// @param restFactor the rest as a multiple of the time for which the lease was held
    RationedLease(long maxNanos, int restFactor, long nowNanos) {
        this.maxNanos = maxNanos;
        this.restFactor = restFactor;
        this.availableAtNanos = nowNanos;
    }

    boolean isAvailable(long nowNanos) {
        return !isHeld && nowNanos - availableAtNanos >= 0;
    }

    /// Requires [#isAvailable].
    void acquire(long clientId, long nowNanos) {
        isHeld = true;
        holder = clientId;
        sinceNanos = nowNanos;
    }

    boolean isHeld() {
        return isHeld;
    }

    boolean isHeldBy(long clientId) {
        return isHeld && holder == clientId;
    }

    /// The time until the lease must be released; `Long.MAX_VALUE` if it is not held.
    long remainingNanos(long nowNanos) {
        return isHeld ? Math.max(0, sinceNanos + maxNanos - nowNanos) : Long.MAX_VALUE;
    }

    /// Requires [#isHeld].
    void release(long nowNanos) {
        isHeld = false;
        availableAtNanos = nowNanos + Math.min(maxNanos, nowNanos - sinceNanos) * restFactor;
    }
}
