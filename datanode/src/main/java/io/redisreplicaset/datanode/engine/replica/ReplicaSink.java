package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.SourceQuery;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.resp.Request;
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
        CommandTable commands,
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
    public void resumed(Optional<ReplicationId> id, Forks forks) {
        lineage.continuedUnder(id.orElse(lineage.history().id()), forks);
        if (id.isPresent()) {
            loads.forgetAuthor();
            idChanged.run();
        }
        lineage.createBacklogWithCurrentId();
    }

    /// A standalone node has no connection on which to ask another server for its modules, so it assumes the usual
    /// ones.
    @Override
    public void streamStarted(Client upstream, boolean isDataNode) {
        if (!isDataNode && !membership.isMember()) {
            RdbMetadata author = loads.author();
            upstream.importsFrom(SourceQuery.assumed(author.isValkey(), author.version(), commands.dataTypes()));
        }
    }

    @Override
    public Optional<String> commandRefusal(Client upstream, Request request) {
        Optional<SourceServer> server = upstream.foreignSource();
        Command command = server.isEmpty() ? null : commands.findByOriginalName(request);
        return command != null && command.spec().extendedType() instanceof DataType type
                ? type.importRefusal(server.orElseThrow(), request)
                : Optional.empty();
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
