package io.redisreplicaset.datanode.engine.limits;

import static io.redisreplicaset.datanode.engine.limits.FlowScenario.MILLISECOND;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.SECOND;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.bytesIn;

import io.redisreplicaset.datanode.engine.limits.FlowScenario.Event;

/// The disk backlog of [FlowSim]: a model of `Backlog` that keeps offsets instead of bytes.
final class FlowDisk {
    private static final long STALL_NANOS = 500 * MILLISECOND;
    private static final long TIMEOUT_NANOS = 10 * SECOND;

    private final FlowScenario scenario;
    private boolean hasLog;
    private boolean isStalled;
    private boolean isWriting;
    private long storedOffset;

    FlowDisk(FlowScenario scenario, long streamOffset) {
        this.scenario = scenario;
        this.hasLog = scenario.diskBytes(0) > 0;
        this.storedOffset = streamOffset;
    }

    /// Stores more of the stream, and returns whether bytes that a replica needs were deleted.
    ///
    /// @param neededOffset the offset of the replica that is furthest behind
    boolean step(long streamOffset, long neededOffset, long nowNanos) {
        boolean hangs = scenario.isIn(Event.DISK_HANGS, nowNanos);
        long silentNanos = hangs ? nowNanos - scenario.eventNanos() : 0;
        boolean hadLog = hasLog;
        hasLog = scenario.diskBytes(nowNanos) > 0 && silentNanos <= TIMEOUT_NANOS;
        isStalled = silentNanos > STALL_NANOS;
        boolean isLost = hadLog && !hasLog && storedOffset > neededOffset;
        storedOffset = hasLog ? Math.max(storedOffset, neededOffset) : neededOffset;
        long fullOffset = neededOffset + scenario.diskBytes();
        if (hasLog && !hangs) {
            long writtenBytes = bytesIn(FlowSim.STEP_NANOS, scenario.diskRate());
            storedOffset = Math.min(storedOffset + writtenBytes, Math.min(streamOffset, fullOffset));
        }
        isWriting = hasLog && storedOffset < Math.min(streamOffset, fullOffset);
        return isLost;
    }

    /// How much of the stream after `offset` is on disk.
    long storedBytes(long offset) {
        return hasLog ? Math.max(0, storedOffset - offset) : 0;
    }

    long capacityBytes(long offset) {
        return hasLog && !isStalled ? scenario.diskBytes() : storedBytes(offset);
    }

    boolean isStalled() {
        return isStalled;
    }

    boolean isSpilling() {
        return isWriting && !isStalled;
    }
}
