package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.node.RespReply;
import io.redisreplicaset.operator.node.StatusMap;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.PeerReport;
import java.util.List;
import java.util.Optional;

/// The last whole status of a data node, which its brief keep-alives update. They carry only the status's digest and
/// its counters: see `docs/development/node-protocol.md`.
record KeepAliveBase(NodeStatus status, RespReply digest) {
    /// Returns empty for a release without brief keep-alives.
    static Optional<KeepAliveBase> of(NodeStatus status, RespReply reply) {
        return StatusMap.find(reply, "digest").map(digest -> new KeepAliveBase(status, digest));
    }

    /// Returns the status with new counters; empty unless `keepAlive` is brief and has the same digest.
    Optional<NodeStatus> updatedBy(RespReply keepAlive) {
        if (!(keepAlive instanceof RespReply.Sequence(List<RespReply> fields)
                && fields.size() >= 7
                && fields.get(0).equals(digest)
                && fields.get(1) instanceof RespReply.IntegerReply(long offset)
                && fields.get(2) instanceof RespReply.IntegerReply(long heardMasterMillis)
                && fields.get(3) instanceof RespReply.IntegerReply(long servingMillis)
                && fields.get(4) instanceof RespReply.IntegerReply(long usedBytes)
                && fields.get(5) instanceof RespReply.IntegerReply(long backlogSeconds)
                && fields.get(6) instanceof RespReply.Sequence(List<RespReply> heard)
                && heard.size() == status.peers().size())) {
            return Optional.empty();
        }
        PeerReport[] peers = new PeerReport[heard.size()];
        for (int i = 0; i < peers.length; i++) {
            if (!(heard.get(i) instanceof RespReply.IntegerReply(long millis))) {
                return Optional.empty();
            }
            peers[i] = status.peers().get(i).withHeardMillis(millis);
        }
        NodeStatus.Memory memory = status.memory();
        return Optional.of(status.with(
                status.history().withOffset(offset),
                List.of(peers),
                new NodeStatus.Timing(status.timing().heardMasterEpoch(), heardMasterMillis, servingMillis),
                new NodeStatus.Memory(usedBytes, memory.maxBytes(), memory.budget()),
                Activity.IDLE,
                status.replication().withReach(backlogSeconds)));
    }
}
