package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.resp.Request;
import java.util.Optional;

/// Handles the data received over a replication link. A replica adopts its master's replication ID and offsets. A
/// master that imports from an external Redis server forwards the data in its own replication stream.
public interface ReplicationSink {
    /// Returns the parameters for the replication handshake.
    ///
    /// @param usual the defaults, from this node's configuration and membership
    HandshakeParameters handshakeParameters(HandshakeParameters usual);

    /// The PSYNC request to send to the upstream.
    PsyncRequest request();

    /// Whether this node is a former master that sends its own replication ID in PSYNC.
    boolean isAuthor();

    /// The offset applied so far, in the upstream's replication stream.
    long offset();

    /// The replication offset that is fsynced to the AOF; negative if unknown.
    long syncedOffset();

    /// Receives each warning that the replication link logs.
    void warned(String line);

    // ---- Accepting or refusing a full sync

    /// Returns why a full sync at this ID and offset is rejected before the transfer; empty to accept it.
    Optional<String> fullSyncRefusal(Optional<ReplicationId> id, long offset);

    /// Starts loading a full sync.
    ///
    /// @param id the announced replication ID; empty if the upstream predates PSYNC
    UpstreamLoad beginFullSync(SnapshotFraming framing, Optional<ReplicationId> id, long offset);

    // ---- Applying the replication stream

    /// Called when the upstream accepts a partial resync.
    ///
    /// @param id the new replication ID, if it has changed
    void resumed(Optional<ReplicationId> id, Forks forks);

    /// Whether applying the replication stream must pause.
    boolean holdsStream();

    /// The database currently selected in the replication stream.
    int database();

    void database(int index);

    /// Whether this epoch marker (the stream entry that starts a master's epoch) may follow this node's data.
    /// Called before it is applied.
    boolean mayContinueWith(String marker);

    /// Called before the first command of a link.
    ///
    /// @param isDataNode whether the upstream said in the handshake that it is a data node
    default void streamStarted(Client upstream, boolean isDataNode) {}

    /// Returns why a command must not be run or queued; empty if it may. A refusal counts as a failed command.
    default Optional<String> commandRefusal(Client upstream, Request request) {
        return Optional.empty();
    }

    /// Called with the raw bytes of replicated commands, after those commands have run.
    void applied(byte[] bytes, int offset, int length);

    void applied(Chunks bytes);

    /// Called when the upstream reports that a quorum has the stream up to `offset`; see
    /// [io.redisreplicaset.datanode.replication.CommitNotice].
    default void committed(long offset) {}

    /// Called after an epoch marker (the replication stream entry that starts a master's epoch) was applied. The
    /// bytes contain only that entry.
    void markerApplied(String marker, byte[] bytes, int offset, int length);

    /// Called when a replicated command cannot be applied; the link then closes.
    ///
    /// @param isHalfApplied whether the command has already changed some data
    void failed(boolean isHalfApplied);
}
