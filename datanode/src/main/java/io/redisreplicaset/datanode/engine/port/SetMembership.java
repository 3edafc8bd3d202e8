package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.DataPosition;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.ReplicaSide;
import io.redisreplicaset.datanode.replication.Capabilities;
import java.util.Optional;

/// Lets the replication code check the replica set's rules, such as which nodes may sync, and report its progress. A
/// standalone node uses [#NONE].
public interface SetMembership {
    boolean isMember();

    /// Whether this node may add its own commands (expiry DELs, PING, GETACK) to the replication stream. In a
    /// replica set only the current master may. A demoted master that did so would diverge from the new one.
    boolean producesStream();

    /// Whether a switchover has paused writes. The offset must then stand still: if this master has one byte more than
    /// its successor when they vote, it wins the election again.
    default boolean isPausedForSwitchover() {
        return false;
    }

    /// Lets a master add its own entries to the stream, even while it relays a source. Call between requests.
    ///
    /// @return false, without running `append`, on any other node and during the pause of a switchover
    default boolean insertIntoStream(Runnable append) {
        return false;
    }

    /// Whether this node is the master of a replica set, even one that is isolated or imports from a source.
    default boolean hasMasterRole() {
        return false;
    }

    /// Whether this node is the master of a replica set, and has no sign that it is being replaced.
    default boolean isServingMaster() {
        return false;
    }

    /// The message with which this node identifies itself to its master as part of the replica set; empty on a
    /// standalone node.
    Optional<ReplicaHello> hello();

    /// The password with which this node logs in to the node that it replicates from; empty on a standalone node.
    Optional<InternalPassword> password();

    /// Whether this node may replicate from a server that reported this epoch in the handshake. If not, the caller
    /// disconnects and retries later.
    boolean upstreamAnswered(long upstreamEpoch);

    /// Handles the message with which a connecting replica identifies itself as part of the replica set.
    ///
    /// @return the reply, including its leading `+` or `-`
    String onReplicaHello(ReplicaHello hello);

    /// Records which data types a member has announced in its handshake.
    default void replicaAnnounced(ReplicaHello replica, Capabilities types) {}

    /// Checks whether a node of the replica set may get a full sync. Returns empty if it may, or else the error
    /// reply without its leading `-`.
    ///
    /// @param requestedOffset the last offset that the replica claims to have; -1 if it requested a full sync
    Optional<String> refusalOfFullSync(ReplicaHello replica, long requestedOffset);

    /// Records that a replica or sub-replica has acknowledged `offset`.
    ///
    /// @return false if the ack is invalid; the caller then disconnects the replica
    boolean acked(String nodeId, long epoch, long offset);

    /// The replication ack that this replica may send to its master now; empty if it must not send one.
    Optional<ReplicaSide.Ack> ack();

    /// Whether to acknowledge after each event-loop iteration that applied commands, instead of once per second.
    boolean acksEagerly();

    /// The shortest time between two of those acks.
    default long ackIntervalNanos() {
        return 0;
    }

    /// The stream was applied up to this offset.
    void applied(long endOffset);

    /// The replication offset up to which Pub/Sub messages may be delivered to clients: see
    /// [io.redisreplicaset.datanode.membership.NodeMembership#announceableOffset].
    default long announceableOffset() {
        return Long.MAX_VALUE;
    }

    /// Called when the upstream reports that a quorum has the stream up to `offset`: see
    /// [ReplicaSide#upstreamCommitted].
    default void upstreamCommitted(long offset) {}

    /// Validates an epoch marker: the message on [io.redisreplicaset.datanode.membership.HistoryMarker#CHANNEL]
    /// with which a new master starts its epoch. Returns whether that epoch may follow this node's data. Call it
    /// before applying the marker, so that an invalid one never advances the offset.
    boolean mayContinueWith(String markerText);

    /// Whether other nodes may depend on this node's data. If so, it is kept until a full sync has completely arrived.
    boolean mustKeepData();

    /// See [ReplicaSide#lastPosition].
    default Optional<DataPosition> lastPosition() {
        return Optional.empty();
    }

    /// See [ReplicaSide#contains].
    default boolean contains(DataPosition other) {
        return false;
    }

    /// See [ReplicaSide#mayLackAckedWritesOf].
    default boolean mayLackAckedWritesOf(DataPosition replaced) {
        return false;
    }

    /// Called when this node's data is no longer trustworthy, or was dropped to free memory for a full sync.
    void onDataDiscarded();

    /// Called once a full sync has replaced the data and the replication position.
    void onFullSyncLoaded();

    /// Called when a replicated command was rejected here without changing the data.
    void commandRefused();

    /// Records the start of a master's epoch, as announced in the replication stream (on
    /// [io.redisreplicaset.datanode.membership.HistoryMarker#CHANNEL]) or in a loaded RDB.
    ///
    /// @return false if that epoch cannot follow this node's data; the caller then closes the replication link
    boolean markerApplied(String text, long endOffset);

    /// Whether the RDB of a full sync may replace this node's data.
    ///
    /// @param marker the RDB aux field that names the epoch of its data
    boolean mayReplaceDataBy(Optional<String> marker, long offset);

    /// The replication stream entry with which the latest master began its epoch; empty if there is none. It is
    /// saved in this node's RDB files.
    Optional<String> markerText();

    /// The link to the upstream came up, went down, or completed a sync.
    void linkChanged();

    SetMembership NONE = new SetMembership() {
        @Override
        public boolean isMember() {
            return false;
        }

        @Override
        public boolean producesStream() {
            return true;
        }

        @Override
        public Optional<ReplicaHello> hello() {
            return Optional.empty();
        }

        @Override
        public Optional<InternalPassword> password() {
            return Optional.empty();
        }

        @Override
        public boolean upstreamAnswered(long upstreamEpoch) {
            return true;
        }

        @Override
        public String onReplicaHello(ReplicaHello hello) {
            return "-ERR This node belongs to no set";
        }

        @Override
        public Optional<String> refusalOfFullSync(ReplicaHello replica, long requestedOffset) {
            return Optional.empty();
        }

        @Override
        public boolean acked(String nodeId, long epoch, long offset) {
            return true;
        }

        @Override
        public Optional<ReplicaSide.Ack> ack() {
            return Optional.empty();
        }

        @Override
        public boolean acksEagerly() {
            return false;
        }

        @Override
        public void applied(long endOffset) {}

        @Override
        public boolean mayContinueWith(String markerText) {
            return true;
        }

        @Override
        public boolean mustKeepData() {
            return true;
        }

        @Override
        public void onDataDiscarded() {}

        @Override
        public void onFullSyncLoaded() {}

        @Override
        public void commandRefused() {}

        @Override
        public boolean markerApplied(String text, long endOffset) {
            return true;
        }

        @Override
        public boolean mayReplaceDataBy(Optional<String> marker, long offset) {
            return true;
        }

        @Override
        public Optional<String> markerText() {
            return Optional.empty();
        }

        @Override
        public void linkChanged() {}
    };
}
