package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.Upstream;

/// The replication operations that replica set membership uses. Each takes effect before it returns, as far as the
/// ordering of membership effects requires.
public interface MemberReplication {
    /// Closes any existing link and replicates from `upstream`, reconnecting whenever the link is lost.
    void connectUpstream(Upstream upstream);

    /// Closes the upstream link without reconnecting. Afterwards nothing from it is applied or acknowledged.
    void closeUpstream();

    /// Heartbeats to `peer` work again after they failed at `lostAtNanos`. If that peer is the upstream, the
    /// replication link may be half-open.
    void peerIsBack(PeerAddress peer, long lostAtNanos);

    /// Called on a heartbeat reply. While `peer` reports being busy, its replication links do not time out.
    void peerAnswered(PeerAddress peer, HeartbeatAnswer answer);

    /// Restarts the timeouts of the replication links, because the busy main thread has not been reading them.
    void resetLinkTimeouts();

    /// Switches to a new replication id, keeps the old one as `replid2`, and disconnects all replicas so that they
    /// learn it. Also ensures that the backlog exists.
    void shiftReplicationId();

    /// Appends the epoch marker to the replication stream as a PUBLISH.
    ///
    /// @return the offset at which it ends
    long appendMarker(HistoryMarker marker);

    /// Sends an ack at the end of this event-loop iteration even if nothing was applied, since a withheld ack may now
    /// be allowed.
    void ackSoon();

    String replicationId();

    /// The previous replication id; 40 zeros if there is none.
    String secondReplicationId();

    /// The first offset that is not shared with the previous replication id; -1 if there is none.
    long secondOffset();

    LinkReport link();

    /// Whether a full sync has dropped the old data and is loading the new data from local disk. Closing the link now
    /// would lose both.
    boolean isReplacingData();

    Iterable<AttachedReplica> attachedReplicas();

    /// @param nodeId empty for a replica that is not a member
    /// @param address the announced `host:port`
    record AttachedReplica(String nodeId, String address, long ackedOffset) {}
}
