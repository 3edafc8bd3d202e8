package io.redisreplicaset.datanode.engine.cut;

import io.redisreplicaset.datanode.engine.member.ReplicaSetMember;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.slots.SlotRecord;

/// Connects [CutPause] to the running data node.
public record ShardMaster(ReplicaSetMember member, Dataset dataset, PauseGate pause) implements CutPause.Master {
    @Override
    public long epoch() {
        return member.status()
                .filter(status -> status.role() == Role.MASTER)
                .map(MembershipStatus::epoch)
                .orElse(0L);
    }

    @Override
    public boolean acceptsWrites() {
        return member.status().filter(MembershipStatus::writesOpen).isPresent();
    }

    @Override
    public SlotRecord record() {
        return dataset.runtimeState().slotRecord().current();
    }

    @Override
    public boolean hasHiddenKeys() {
        return dataset.keyspace().keysIn(record().hidden()) > 0;
    }

    @Override
    public boolean hasReachedMajoritySince(long nanos) {
        return member.hasReachedMajoritySince(nanos);
    }

    @Override
    public void holdWrites(boolean enabled) {
        pause.holdWrites(WritePauseReason.BACKUP, enabled);
    }
}
