package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Clock;

/// Measures the longest event-loop iteration, from first request to last reply, for `eventloop_longest_turn_usec` in
/// INFO.
///
/// GC pauses and page faults count, but waiting for a CPU does not. If clients stall for longer than this figure, the
/// machine is overloaded, not the data node.
public final class EventLoopTimer {
    /// How long to cache the OS counter of time that the main thread spent waiting for a CPU. The caching can make
    /// a reported iteration time too low by up to this much.
    private static final long READING_LASTS_NANOS = 2_000_000;

    private final Clock clock;
    private final NodeStats stats;
    private boolean isInIteration;
    private long beganNanos;
    private long waitedNanos;
    private long nextReadingNanos;

    public EventLoopTimer(Clock clock, NodeStats stats) {
        this.clock = clock;
        this.stats = stats;
        this.nextReadingNanos = clock.nanos();
    }

    /// Starts timing the event-loop iteration. Later calls in the same iteration are ignored.
    ///
    /// @return whether this call was the first
    public boolean begin() {
        if (isInIteration) {
            return false;
        }
        isInIteration = true;
        beganNanos = clock.nanos();
        if (beganNanos - nextReadingNanos >= 0) {
            waitedNanos = clock.processorWaitNanos();
            beganNanos = clock.nanos();
            nextReadingNanos = beganNanos + READING_LASTS_NANOS;
        }
        return true;
    }

    public long beganNanos() {
        return beganNanos;
    }

    /// Stops timing the event-loop iteration, and records it if it is the longest so far.
    ///
    /// @return the current monotonic time
    public long end() {
        isInIteration = false;
        long took = clock.nanos() - beganNanos;
        stats.eventLoop().iterationEnded(took, stats.commandsProcessed);
        if (took > stats.longestIterationNanos) {
            long waited = clock.processorWaitNanos() - waitedNanos;
            stats.longestIterationNanos = Math.max(stats.longestIterationNanos, took - waited);
        }
        return beganNanos + took;
    }
}
