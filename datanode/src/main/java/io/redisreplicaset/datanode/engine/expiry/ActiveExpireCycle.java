package io.redisreplicaset.datanode.engine.expiry;

import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Clock;

/// Schedules the active expire cycle: on each tick, and between ticks while expired keys remain.
public final class ActiveExpireCycle {
    /// How often active expiry ([Expiry#runCycle]) runs while expired keys remain. By default a run takes up to 1 ms,
    /// so 1/4 of the main thread's time.
    private static final long EVERY_NANOS = 4_000_000;

    private final Clock clock;
    private final NodeStats stats;
    private final LatencyMonitor latency;
    private final Expiry expiry;
    private boolean hasMore;
    private long nextNanos;

    public ActiveExpireCycle(Clock clock, NodeStats stats, LatencyMonitor latency, Expiry expiry) {
        this.clock = clock;
        this.stats = stats;
        this.latency = latency;
        this.expiry = expiry;
    }

    public void runCycle(long nowNanos) {
        long began = clock.nanos();
        hasMore = expiry.runCycle(clock);
        long took = clock.nanos() - began;
        stats.expiryNanos += took;
        latency.took(LatencyMonitor.EXPIRY, took, clock.unixMillis());
        nextNanos = nowNanos + EVERY_NANOS;
    }

    /// Stops the extra expire cycles that run between ticks, until the next tick finds more expired keys.
    public void cancelExtraCycles() {
        hasMore = false;
    }

    /// Nanoseconds until an extra cycle between ticks is due; `Long.MAX_VALUE` if none is.
    public long untilNextNanos(long nowNanos) {
        return hasMore ? Math.max(0, nextNanos - nowNanos) : Long.MAX_VALUE;
    }
}
