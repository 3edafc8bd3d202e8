package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.engine.master.ReplconfHandler;
import io.redisreplicaset.datanode.engine.master.ReplicaPeer;
import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.membership.ReplicaHello;

/// Handles a replica's REPLCONF messages, such as acks. It records them on this node, and forwards those that the
/// master needs.
record ReplicaReports(
        NodeLog log, SetMembership membership, ReplicaRegistry roster, UpstreamFollower follower, CycleProbes cycles)
        implements ReplconfHandler.Effects {

    @Override
    public void acked(ReplicaPeer peer, long offset) {
        roster.acked(peer, offset);
    }

    @Override
    public void memberAcked(ReplicaPeer peer, String nodeId, long epoch, long offset) {
        peer.pacer.acked(offset, membership.announceableOffset());
        if (!membership.acked(nodeId, epoch, offset)) {
            log.warning("Disconnecting replica " + peer.name() + ": it sent an invalid acknowledgement");
            roster.drop(peer);
            return;
        }
        follower.relayAck(nodeId, epoch, offset);
    }

    @Override
    public void awaitsCommit(ReplicaPeer peer, long offset) {
        roster.awaitsCommit(peer, offset);
    }

    @Override
    public void probed(String probe) {
        cycles.received(probe);
    }

    @Override
    public void ackWanted() {
        follower.ackWanted();
    }

    @Override
    public String onHello(ReplicaPeer peer, ReplicaHello hello) {
        String reply = membership.onReplicaHello(hello);
        peer.hello = reply.startsWith("+") ? hello : null;
        return reply;
    }
}
