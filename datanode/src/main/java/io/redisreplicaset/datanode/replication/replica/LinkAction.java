package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.util.List;
import java.util.Optional;

/// An output of the replication link's state machine. The caller executes actions in order.
public sealed interface LinkAction {
    /// Open a connection, and report the result as [LinkEvent.Opened] or [LinkEvent.NotOpened].
    record Open(String host, int port) implements LinkAction {}

    /// Close the connection or cancel the attempt. Discard any input still in flight, and do not report
    /// [LinkEvent.Closed].
    record Close() implements LinkAction {}

    /// Send the commands as one pipeline.
    record Send(List<LinkCommand> commands) implements LinkAction {
        public Send {
            commands = List.copyOf(commands);
        }
    }

    /// Send an inline `SYNC`, for upstreams that lack PSYNC.
    record SendOldSync() implements LinkAction {}

    /// Send a keepalive newline while this node is busy.
    record SendKeepalive() implements LinkAction {}

    /// Send REPLCONF ACK with the current offset.
    record Ack() implements LinkAction {}

    /// Check that the upstream's `epoch` is recent enough to replicate from it. Report the result as
    /// [LinkEvent.Judged].
    record Judge(long epoch, String nodeId) implements LinkAction {}

    /// Resume the stream at this node's offset. `id` is present if the replication id has changed.
    ///
    /// @param forks those of the upstream that lie ahead of that offset
    record Resume(Optional<ReplicationId> id, Forks forks) implements LinkAction {}

    /// Receive a snapshot, starting with the next byte.
    ///
    /// @param id the replication id; empty if the upstream is too old to have one
    /// @param offset the snapshot's replication offset; -1 if `id` is empty
    record Receive(SnapshotFraming framing, Optional<ReplicationId> id, long offset) implements LinkAction {}

    /// Load the received snapshot.
    record Load() implements LinkAction {}

    /// Discard the snapshot data received so far.
    record DropSnapshot() implements LinkAction {}

    /// Log a line.
    ///
    /// @param isWarning whether it needs an administrator's attention
    record Log(boolean isWarning, String line) implements LinkAction {}
}
