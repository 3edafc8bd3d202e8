package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.memory.Memory;
import java.util.OptionalLong;

/// Delays the replication stream on a replica while its snapshot needs the memory that further writes would take.
public final class UpstreamThrottle {
    /// How long a replica delays writes that wait for its acknowledgement, before it puts its snapshot at risk.
    private static final long MAX_QUORUM_DELAY_NANOS = 1_000_000_000;

    private final WriteThrottle throttle;
    private final Memory memory;

    /// The memory that the stream waits for because of a large argument; 0 if there is none.
    private long argumentBytes;

    /// The memory that the argument being received has yet to take. A new snapshot must allow for it.
    private long upcomingBytes;

    private OptionalLong heldSinceNanos = OptionalLong.empty();
    private boolean isExempt;
    /// Whether the running snapshot, and the previous one, could finish only by a longer delay.
    private boolean needsLongDelay;

    private boolean previousNeededLongDelay;

    public UpstreamThrottle(WriteThrottle throttle, Memory memory) {
        this.throttle = throttle;
        this.memory = memory;
        throttle.onSnapshotBegan(this::snapshotBegan);
    }

    private void snapshotBegan() {
        previousNeededLongDelay = needsLongDelay;
        needsLongDelay = false;
        reset();
        argumentBytes = upcomingBytes;
    }

    private void reset() {
        argumentBytes = 0;
        heldSinceNanos = OptionalLong.empty();
        isExempt = false;
    }

    /// Whether a large replicated argument must wait. If so, [#holds] is true until it fits.
    public boolean pausesArgument(int length) {
        long peakBytes = throttle.peakBytes(length);
        boolean pauses = !isExempt && throttle.streamWaitsForSnapshot(peakBytes);
        argumentBytes = pauses ? peakBytes : 0;
        upcomingBytes = pauses ? peakBytes : peakBytes - length;
        return pauses;
    }

    /// Must be called when a command has been received, or its link has closed.
    public void commandEnded() {
        argumentBytes = 0;
        upcomingBytes = 0;
    }

    /// @param isAwaited whether the master's clients wait for this replica. A snapshot then holds the stream only
    ///     briefly, unless the previous one has shown that this is not enough
    public boolean holds(boolean isAwaited, long nowNanos) {
        if (isExempt) {
            return false;
        }
        if (!throttle.streamWaitsForSnapshot(argumentBytes)) {
            reset();
            return false;
        }
        long sinceNanos = heldSinceNanos.orElse(nowNanos);
        heldSinceNanos = OptionalLong.of(sinceNanos);
        if (isAwaited && nowNanos - sinceNanos > MAX_QUORUM_DELAY_NANOS) {
            needsLongDelay = memory.isSnapshotRetry() || previousNeededLongDelay;
            isExempt = !needsLongDelay;
        }
        return !isExempt;
    }
}
