package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.slots.SlotRecord;

/// A shard master's view of its replication stream: appends slot records, and paces bulk writes by the replicas.
final class ShardStream {
    /// Client writes and slot records are committed after these bytes, so the limit bounds their delay.
    private static final long MAX_UNCOMMITTED_BYTES = 512 * 1024;

    /// While any replica is this far beyond the backlog, bulk writes slow down to spare it a full sync.
    private static final long MAX_UNSENT_BYTES = 4 << 20;

    static final long SLOW_STEP_NANOS = 10_000_000;

    private final ShardParts parts;
    private final WritePath writePath;
    private long lastStepNanos;

    ShardStream(ShardParts parts) {
        this.parts = parts;
        this.writePath = parts.writePath();
    }

    long offset() {
        return writePath.stream().offset();
    }

    long committedOffset() {
        return parts.member().membership().map(NodeMembership::committedOffset).orElse(0L);
    }

    /// False while a script runs, and while the master is paused, fenced, isolated or read-only.
    boolean mayAppend() {
        return parts.dataset().runtimeState().mayAppendUnasked()
                && !parts.applier().get().isInScript();
    }

    void append(SlotRecord record) {
        byte[][] command = parts.dataset().runtimeState().slotRecord().put(record);
        parts.stats().dirty++;
        if (writePath.propagation().isOpen()) {
            writePath.propagation().gather(0, command);
            writePath.propagation().commit(true);
        } else {
            // The stream must stay an exact copy of an external source's, so only an RDB can carry the record.
            parts.replication().forceFullSync();
        }
    }

    /// Whether the next step of an import or a cleanup may run.
    boolean acceptsBulkWrites(long nowNanos) {
        ReplicationStream stream = writePath.stream();
        boolean hasSlowReplica = parts.replication().maxLagBytes() > stream.capacityBytes() + MAX_UNSENT_BYTES;
        return offset() - committedOffset() <= MAX_UNCOMMITTED_BYTES
                && (!hasSlowReplica || nowNanos - lastStepNanos >= SLOW_STEP_NANOS)
                && !writePath.backPressure().isAtLimit()
                && !writePath.aofBuffer().isCongested()
                && !parts.memoryLimits().writeThrottle().waitsForSnapshot();
    }

    void onBulkWrite(long nowNanos) {
        lastStepNanos = nowNanos;
    }
}
