package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.replication.PsyncRequest;

/// An input to the replication link's state machine.
public sealed interface LinkEvent {
    /// Start replicating from this address.
    record Follow(String host, int port) implements LinkEvent {}

    /// Stop replicating.
    record Unfollow() implements LinkEvent {}

    /// The connection is open.
    ///
    /// @param wanted the PSYNC request to send, based on this node's current data
    record Opened(HandshakeParameters introduction, PsyncRequest wanted, RequesterRole asker) implements LinkEvent {
        public Opened(HandshakeParameters introduction, PsyncRequest wanted) {
            this(introduction, wanted, RequesterRole.REPLICA);
        }
    }

    /// Whether this node was a replica or a master before it sent PSYNC.
    enum RequesterRole {
        REPLICA,
        /// This node was a master and created its replication ID itself. An upstream that replies with the same
        /// ID must be one of this node's own replicas, so replicating from it would form a cycle.
        FORMER_MASTER,
        /// This node is a master that runs FAILOVER. Its PSYNC asks the other node to become the master.
        RESIGNING_MASTER
    }

    /// The connection could not be opened.
    record NotOpened(String why) implements LinkEvent {}

    /// A line from the upstream, without CRLF. An empty line is a keepalive.
    record Line(String text) implements LinkEvent {}

    /// The result of checking whether the upstream's epoch is recent enough to replicate from it.
    record Judged(boolean mayBeFollowed) implements LinkEvent {}

    /// The last byte of the snapshot has arrived.
    record SnapshotArrived() implements LinkEvent {}

    /// The snapshot is loaded: this node has the upstream's data as of the announced offset.
    record SnapshotLoaded() implements LinkEvent {}

    /// Receiving the snapshot or the replication stream failed.
    record Broken(String why) implements LinkEvent {}

    /// A command or snapshot from the upstream could not be applied.
    ///
    /// @param what describes the failure; it is logged with the prefix "This node"
    record ApplyFailed(String what) implements LinkEvent {}

    /// The upstream has turned out to replicate from this node.
    record InCycle() implements LinkEvent {}

    /// The connection is closed.
    record Closed() implements LinkEvent {}

    /// A timer tick.
    ///
    /// @param silenceNanos how long the upstream may be silent: `repl-timeout`
    record Tick(long silenceNanos) implements LinkEvent {}
}
