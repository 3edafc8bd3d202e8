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

/// A replica's sink: appends the upstream's bytes to its own replication stream, at the same offsets.
///
/// @param idChanged called when the replication ID changes, which readers of the stream must learn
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

    /// Does nothing: the warning is already logged, and the coordinator needs only the link state.
    @Override
    public void warned(String line) {}

    /// Never rejects a full sync before the transfer: which replica set and epoch it comes from is known only once
    /// the RDB has been read.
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
        bytes.writeTo(stream);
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
            // Unreachable: `mayContinueWith` accepted this marker before it was executed.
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
