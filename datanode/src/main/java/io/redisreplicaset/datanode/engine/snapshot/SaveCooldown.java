package io.redisreplicaset.datanode.engine.snapshot;

/// Keeps the next save away for as long as the last snapshot made writes wait. Saves in close succession would
/// otherwise leave no time for large writes, or for a replica to catch up.
final class SaveCooldown {
    private static final long MAX_NANOS = 60_000_000_000L;

    private long remainingNanos;
    private long lastNanos;

    SaveCooldown(long nowNanos) {
        lastNanos = nowNanos;
    }

    /// @param hasDelayedWrites whether a write has waited for the snapshot since the last call
    void update(boolean hasSnapshot, boolean hasDelayedWrites, long nowNanos) {
        long elapsed = nowNanos - lastNanos;
        lastNanos = nowNanos;
        if (hasDelayedWrites) {
            remainingNanos = Math.min(MAX_NANOS, remainingNanos + elapsed);
        } else if (!hasSnapshot) {
            remainingNanos = Math.max(0, remainingNanos - elapsed);
        }
    }

    boolean isActive() {
        return remainingNanos > 0;
    }
}
