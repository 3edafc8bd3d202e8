package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.LatencyMonitor;

/// Schedules the active expire cycle: on each tick, and between ticks while expired keys remain.
final class ActiveExpireCycle {
    /// The cycle interval while expired keys remain, which gives [Expiry#sweep] 1/4 of the time by default.
    private static final long EVERY_NANOS = 4_000_000;

    private final EngineCore core;
    private final Expiry expiry;
    private boolean hasMore;
    private long nextNanos;

    ActiveExpireCycle(EngineCore core, Expiry expiry) {
        this.core = core;
        this.expiry = expiry;
    }

    void sweep(long nowNanos) {
        long began = core.clock().nanos();
        hasMore = expiry.sweep(core.clock());
        long took = core.clock().nanos() - began;
        core.stats().expiryNanos += took;
        core.latency().took(LatencyMonitor.EXPIRY, took, core.clock().unixMillis());
        nextNanos = nowNanos + EVERY_NANOS;
    }

    /// Stops the extra expire cycles that run between ticks, until the next tick finds more expired keys.
    void cancelExtraCycles() {
        hasMore = false;
    }

    /// Nanoseconds until an extra cycle between ticks is due; `Long.MAX_VALUE` if none is.
    long untilNextNanos(long nowNanos) {
        return hasMore ? Math.max(0, nextNanos - nowNanos) : Long.MAX_VALUE;
    }
}
