package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.engine.aof.AofHistory;
import io.redisreplicaset.datanode.engine.member.ReplicaSetMember;
import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.engine.replication.Replication;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import java.util.Optional;

/// Gives the AOF the replication state to store with the data. In return, it tells replication and the replica set
/// which offset has reached the disk.
record NodeHistory(Replication replication, Optional<ReplicaSetMember> member) implements AofHistory {
    @Override
    public Optional<ReplicationPosition> position() {
        return replication.position();
    }

    @Override
    public Optional<String> marker() {
        return replication.marker();
    }

    @Override
    public boolean coversAllAcks() {
        return member.filter(ReplicaSetMember::aofHoldsAllAcks).isPresent();
    }

    @Override
    public void stored(AofCommitRecord seal) {
        member.ifPresent(present -> present.stored(seal.marker(), seal.offset()));
        replication.ackWanted();
    }
}
