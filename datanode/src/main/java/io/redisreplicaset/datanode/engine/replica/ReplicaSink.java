package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import java.util.Optional;

/// Handles the data that a replica receives from its master, by appending it unchanged to the replica's own replication
/// stream.
///
/// @param idChanged called when the replication ID changes, so that sub-replicas can learn the new one
public record ReplicaSink(
        ReplicationStream stream,
        AofBuffer aofBuffer,
        ReplicationLineage lineage,
        SetMembership membership,
        UpstreamLoads loads,
        Runnable idChanged)
        implements ReplicationSink {

    @Override
    public HandshakeParameters handshakeParameters(HandshakeParameters usual) {
        return usual;
    }

    @Override
    public PsyncRequest request() {
        return lineage.request();
    }

    @Override
    public boolean isAuthor() {
        return lineage.isOwn();
    }

    @Override
    public long offset() {
        return lineage.offset();
    }

    @Override
    public long syncedOffset() {
        return aofBuffer.file().syncedOffset();
    }

    /// Does nothing. The warning is already in the log, and the operator needs to know only whether the link is up.
    @Override
    public void warned(String line) {}

    /// Always lets the full sync start. Its origin can be checked only later, because that information is inside
    /// the RDB.
    @Override
    public Optional<String> fullSyncRefusal(Optional<ReplicationId> id, long offset) {
        return Optional.empty();
    }

    @Override
    public UpstreamLoad beginFullSync(SnapshotFraming framing, Optional<ReplicationId> id, long offset) {
        return loads.begin(framing, id, offset);
    }

    @Override
    public void resumed(Optional<ReplicationId> id) {
        if (id.isPresent()) {
            lineage.continuedUnder(id.get());
            idChanged.run();
        }
        lineage.createBacklogWithCurrentId();
    }

    @Override
    public boolean holdsStream() {
        return false;
    }

    @Override
    public int database() {
        return lineage.upstreamDatabase();
    }

    @Override
    public void database(int index) {
        lineage.upstreamDatabase(index);
    }

    @Override
    public boolean mayContinueWith(String marker) {
        return membership.mayContinueWith(marker);
    }

    @Override
    public void applied(byte[] bytes, int offset, int length) {
        stream.append(bytes, offset, length);
        membership.applied(stream.offset());
    }

    @Override
    public void applied(Chunks bytes) {
        stream.append(bytes);
        membership.applied(stream.offset());
    }

    @Override
    public void committed(long offset) {
        membership.upstreamCommitted(offset);
    }

    @Override
    public void markerApplied(String marker, byte[] bytes, int offset, int length) {
        applied(bytes, offset, length);
        if (!membership.markerApplied(marker, stream.offset())) {
            // Cannot happen: `mayContinueWith` has already validated the same value.
            throw new IllegalStateException("epoch marker rejected after it passed validation: " + marker);
        }
    }

    @Override
    public void failed(boolean isHalfApplied) {
        if (isHalfApplied) {
            loads.discardHistory();
        } else {
            loads.requireFullSync();
        }
    }
}
