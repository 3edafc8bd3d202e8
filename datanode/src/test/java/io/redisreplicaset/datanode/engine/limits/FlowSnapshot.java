package io.redisreplicaset.datanode.engine.limits;

import static io.redisreplicaset.datanode.engine.limits.FlowScenario.MIB;

/// A running snapshot of [FlowSim]. Each written byte takes a byte of memory until it ends.
final class FlowSnapshot {
    static final long RESERVE_BYTES = 8 * MIB;

    private final FlowScenario scenario;
    private final SnapshotThrottle throttle;
    private final long startOffset;
    private long savedBytes;
    private long bufferedBytes;

    FlowSnapshot(FlowScenario scenario, long streamOffset, long nowNanos) {
        this.scenario = scenario;
        this.startOffset = streamOffset;
        this.throttle = new SnapshotThrottle(scenario.spareBytes(), RESERVE_BYTES, nowNanos);
    }

    /// Saves up to `bytes` more of the RDB.
    void save(long bytes) {
        savedBytes = Math.min(scenario.rdbBytes(), savedBytes + bytes);
    }

    boolean isDone() {
        return savedBytes == scenario.rdbBytes();
    }

    /// @param replicaBytes the memory that holds the stream for replicas
    void advance(long streamOffset, long replicaBytes, long nowNanos) {
        bufferedBytes = replicaBytes;
        throttle.advance(spareBytes(streamOffset), (double) savedBytes / scenario.rdbBytes(), savedBytes, nowNanos);
    }

    /// Whether writes have stopped waiting for it, at the risk of aborting it.
    boolean isStalled() {
        return throttle.isStalled();
    }

    boolean admits(long bytes, long streamOffset) {
        return throttle.admits(bytes, spareBytes(streamOffset));
    }

    long spareBytes(long streamOffset) {
        return scenario.spareBytes() - (streamOffset - startOffset) - bufferedBytes;
    }
}
