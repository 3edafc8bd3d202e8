package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.state.ForkRecord;
import io.redisreplicaset.datanode.replication.ReplicationHistory;
import io.redisreplicaset.datanode.replication.ReplicationId;
import org.jspecify.annotations.Nullable;

/// Copies a member's forks into the [ForkRecord] whenever its replication id changes, from the first standby on. A
/// master also replicates the record, for the members that have missed a replication id or restart from an AOF.
public final class ForkRecorder implements EventLoopTask {
    private final ReplicationLineage lineage;
    private final ReplicaRegistry roster;
    private final SetMembership membership;
    private final ForkRecord record;
    private final Runnable replicate;

    private @Nullable ReplicationId recordedId;
    private boolean isReplicated;

    public ForkRecorder(
            ReplicationLineage lineage, ReplicaRegistry roster, SetMembership membership, ForkRecord record) {
        this.lineage = lineage;
        this.roster = roster;
        this.membership = membership;
        this.record = record;
        this.replicate = record::replicate;
    }

    /// Must run before the AOF, snapshots and replication, so that they get a new master's marker with the record.
    @Override
    public void endOfIteration(long nowNanos) {
        if (record.forks().isEmpty() && !roster.hasStandby()) {
            return;
        }
        ReplicationHistory history = lineage.history();
        if (!history.id().equals(recordedId) || record.forks().isEmpty()) {
            recordedId = history.id();
            isReplicated = false;
            record.add(history.forksOfDataAt(lineage.offset()));
        }
        isReplicated = isReplicated || membership.insertIntoStream(replicate);
    }
}
