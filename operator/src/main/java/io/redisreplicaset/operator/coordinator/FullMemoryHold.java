package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.time.Duration;
import java.time.Instant;

/// Keeps reporting a master as out of memory for a while after it last was. Has no side effects.
///
/// A master at `maxmemory` alternates between full and not full as keys expire and client buffers shrink. Without this
/// delay, each change would cause a reconcile, a status write and an Event.
///
/// @param lastFull the master's memory figures when it was last full
record FullMemoryHold(NodeStatus.Memory lastFull, Instant lastFullAt) {
    static final FullMemoryHold NONE = new FullMemoryHold(NodeStatus.Memory.UNKNOWN, Instant.EPOCH);

    private static final Duration HOLD = Duration.ofMinutes(5);
    private static final Duration HOLD_AFTER_FREEING = Duration.ofSeconds(30);

    /// A master that hit `maxmemory` is normally reported as full for 5 more minutes. If `used_memory` drops by
    /// this fraction, that time is cut to 30 s.
    private static final double FREED_SHARE = 0.1;

    FullMemoryHold next(NodeStatus status, Instant now) {
        NodeStatus.Memory memory = status.memory();
        if (memory.isFull() && status.role() == NodeRole.MASTER) {
            return new FullMemoryHold(memory, now);
        }
        boolean isReconfigured =
                memory.maxBytes() > lastFull.maxBytes() || !memory.policy().equals(lastFull.policy());
        boolean isFreed = memory.usedBytes() <= lastFull.usedBytes() * (1 - FREED_SHARE);
        Instant end = lastFullAt.plus(isFreed ? HOLD_AFTER_FREEING : HOLD);
        return isReconfigured || !now.isBefore(end) ? NONE : this;
    }

    NodeStatus applyTo(NodeStatus status) {
        return lastFull.isFull() ? status.with(status.memory().asFull()) : status;
    }
}
