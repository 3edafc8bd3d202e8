package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.Upstream;
import io.redisreplicaset.datanode.persistence.disk.DisplacedFiles;
import io.redisreplicaset.datanode.replication.BacklogReport;
import java.util.List;

/// The operations with which the failover logic controls replication, such as switching to another master. They take
/// effect in the order in which they are called.
public interface MemberReplication {
    /// Closes any existing link and replicates from `upstream`, reconnecting whenever the link is lost.
    void connectUpstream(Upstream upstream);

    /// Closes the upstream link without reconnecting. Afterwards nothing from it is applied or acknowledged.
    void closeUpstream();

    /// Called when `peer` answers heartbeats again, after an outage that began at `lostAtNanos`. If this node
    /// replicates from that peer, the replication connection may have died unnoticed.
    void peerIsBack(PeerAddress peer, long lostAtNanos);

    /// Called on each heartbeat reply. If `peer` reports that it is running a long command, the replication links
    /// to it are kept from timing out.
    void peerAnswered(PeerAddress peer, HeartbeatAnswer answer);

    /// Whether `min-replicas-to-write` is not met.
    boolean lacksGoodReplicas();

    /// Restarts the timeouts of the replication links, because the busy main thread has not been reading them.
    void resetLinkTimeouts();

    /// Switches to a new replication id, keeps the old one as `replid2`, and disconnects all replicas so that they
    /// learn it. Also ensures that the backlog exists.
    void shiftReplicationId();

    /// Announces this master's epoch to its replicas, as a PUBLISH in the replication stream.
    ///
    /// @return the replication offset after that PUBLISH
    long appendMarker(HistoryMarker marker);

    /// Sends an ack to the master at the end of this event-loop iteration, even if no new writes arrived. Used when
    /// an earlier ack may have had to wait, for example for a disk write.
    void ackSoon();

    String replicationId();

    /// The previous replication id; 40 zeros if there is none.
    String secondReplicationId();

    /// The first offset that is not shared with the previous replication id; -1 if there is none.
    long secondOffset();

    LinkReport link();

    BacklogReport backlog();

    /// Whether a full sync has dropped the old data and is loading the new data from local disk. Closing the link now
    /// would lose both.
    boolean isReplacingData();

    /// The snapshots and AOFs that were kept aside because a full sync may lack their writes, the oldest first.
    List<DisplacedFiles.Copy> displacedCopies();

    Iterable<AttachedReplica> attachedReplicas();

    /// A connected replica.
    ///
    /// @param nodeId empty for a replica outside the replica set
    /// @param address the announced `host:port`
    record AttachedReplica(String nodeId, String address, long ackedOffset) {}
}
