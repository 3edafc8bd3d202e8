package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.ReplicaSide;
import java.util.Optional;

/// Replication's interface to replica set membership. A standalone node uses [#NONE].
public interface SetMembership {
    boolean isMember();

    /// Whether this node may append its own commands (expiry, PING, GETACK) to the replication stream. In a replica set
    /// only the current master may: a fenced node's stream would diverge from its successor's.
    boolean producesStream();

    /// The membership handshake that this node sends to its upstream; empty if it sends none.
    Optional<ReplicaHello> hello();

    /// The internal password for authenticating to an upstream in the replica set; empty on a standalone node.
    Optional<InternalPassword> password();

    /// Handles the epoch in the upstream's handshake reply. On false, the caller closes the link and retries later.
    boolean upstreamAnswered(long upstreamEpoch);

    /// Handles a replica's membership handshake.
    ///
    /// @return the whole reply, with its leading `+` or `-`
    String onReplicaHello(ReplicaHello hello);

    /// Checks whether a member replica may get a full sync. Returns empty if so, otherwise the error without its
    /// leading `-`.
    ///
    /// @param requestedOffset the last offset that the replica claims to have; -1 if it requested a full sync
    Optional<String> refusalOfFullSync(ReplicaHello replica, long requestedOffset);

    /// Records an acknowledgement from a direct or chained replica.
    ///
    /// @return whether it is plausible; if not, the caller closes the link
    boolean acked(String nodeId, long epoch, long offset);

    /// The acknowledgement that may be sent to the upstream now, if any.
    Optional<ReplicaSide.Ack> ack();

    /// Whether to acknowledge after each event-loop iteration that applied commands, instead of once per second.
    boolean acksEagerly();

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

    /// Whether an epoch marker on [io.redisreplicaset.datanode.membership.HistoryMarker#CHANNEL] is a valid
    /// continuation of this node's stream. Checked first, so that an invalid marker is never counted as applied.
    boolean mayContinueWith(String markerText);

    /// Whether other nodes may depend on this node's data. If so, it is kept until a full sync has completely arrived.
    boolean mustKeepData();

    /// Called when this node's data is no longer trustworthy, or was dropped to free memory for a full sync.
    void onDataDiscarded();

    /// Called when a replicated command was rejected here without changing the data.
    void commandRefused();

    /// Handles an epoch marker ([io.redisreplicaset.datanode.membership.HistoryMarker#CHANNEL]) from the replication
    /// stream or a loaded snapshot.
    ///
    /// @return whether it is a valid continuation; if not, the caller closes the link
    boolean markerApplied(String text, long endOffset);

    /// Whether a received snapshot may replace this node's data.
    ///
    /// @param marker the epoch marker from the RDB's aux field
    boolean mayReplaceDataBy(Optional<String> marker, long offset);

    /// The last epoch marker (the stream entry with which a master begins its epoch), to store in this node's RDB
    /// files; empty if there is none.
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
