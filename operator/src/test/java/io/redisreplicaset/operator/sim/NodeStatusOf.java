package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.HeardMaster;
import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.PeerStatus;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.membership.Upstream;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import io.redisreplicaset.operator.topology.model.RuntimeChanges;
import io.redisreplicaset.operator.topology.model.SourceReport;
import java.util.Optional;
import java.util.OptionalInt;

/// Builds the status of a simulated data node, as the operator would parse it.
final class NodeStatusOf {

    private NodeStatusOf() {}

    static NodeStatus process(Sim sim, NodeProcess node) {
        MembershipStatus status = node.membership().status(node.now());
        sim.rules().promiseReported(node, status.promisedEpoch());
        HeardMaster heard = node.membership().heardMaster(node.now());
        NodeStatus reported = new NodeStatus(
                status.nodeId(),
                node.runId(),
                role(status.role()),
                status.epoch(),
                new NodeStatus.Promise(status.promisedEpoch(), status.promisedTo(), permit(node)),
                history(status, node),
                new NodeStatus.Writes(status.writesOpen(), status.paused(), status.committedEpoch(), false),
                new NodeStatus.Link(
                        status.upstream().map(Upstream::address),
                        node.upstream().status(),
                        node.upstream().downMillis(),
                        node.upstream().isUp() && !status.catchingUp(),
                        ""),
                new NodeStatus.Disk(
                        node.disk().canPromise(),
                        node.log().error().orElse(node.disk().error()),
                        node.membership().awaitsDisk(),
                        node.membership().copy().awaitsSave(),
                        false,
                        100,
                        DiskSpace.UNKNOWN),
                status.shuttingDown(),
                node.pod().priority(),
                status.peers().stream().map(NodeStatusOf::peer).toList(),
                NodeStatus.Certificates.NONE,
                SourceReport.NONE,
                new NodeStatus.Timing(heard.epoch(), heard.agoMillis(), -1),
                NodeStatus.Memory.UNKNOWN,
                node.mainThread().activity(),
                Optional.of(sim.durabilityOf(node.pod())),
                RuntimeChanges.NONE,
                OptionalInt.empty(),
                ReplicationReport.NONE,
                CpuStatus.NONE);
        return sim.mutation().reportedStatus(reported, sim.intent());
    }

    private static NodeStatus.History history(MembershipStatus status, NodeProcess node) {
        return new NodeStatus.History(
                new NodeStatus.Marker(status.historyEpoch(), status.rootEpoch(), status.voters(), status.writeQuorum()),
                status.offset(),
                status.intact(),
                node.data().end().isEmpty(),
                100);
    }

    private static Optional<NodeStatus.HeldPermit> permit(NodeProcess node) {
        return Optional.of(node.membership()
                .permits()
                .latest()
                .map(held -> new NodeStatus.HeldPermit(held.limit(), held.isSuspended(), true))
                .orElse(new NodeStatus.HeldPermit(0, false, true)));
    }

    private static NodeRole role(Role role) {
        return switch (role) {
            case JOINING -> NodeRole.JOINING;
            case MASTER -> NodeRole.MASTER;
            case FENCED -> NodeRole.FENCED;
            case REPLICA -> NodeRole.REPLICA;
        };
    }

    private static PeerReport peer(PeerStatus peer) {
        return new PeerReport(
                peer.address().name(),
                peer.address().host() + ":" + peer.address().port(),
                peer.nodeId(),
                peer.connected(),
                peer.heardMillis(),
                peer.promisedEpoch(),
                peer.isStalledMaster()
                        || (!peer.role().isEmpty() && !peer.role().equals(Role.MASTER.word())));
    }
}
