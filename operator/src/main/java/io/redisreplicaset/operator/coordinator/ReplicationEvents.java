package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.ObservedSet;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Derives the Events about full syncs, throttling and the disk backlog from two reports of a data node. Pure.
final class ReplicationEvents {
    /// One interrupted attempt can be a restart or a lost connection; two suggest a lasting cause.
    private static final int FAILING_ATTEMPTS = 3;

    private ReplicationEvents() {}

    static List<Action.Emit> between(NodeStatus before, NodeStatus after, String node, ObservedSet set) {
        ReplicationReport then = before.replication();
        ReplicationReport now = after.replication();
        List<Action.Emit> events = new ArrayList<>();
        for (ReplicationReport.FullSync sync : now.fullSyncs()) {
            // Every new set begins with full syncs of no data.
            boolean isTrivial = after.history().empty() && sync.attempts() == 1;
            if (!isTrivial && !then.fullSyncs().contains(sync)) {
                events.add(ofSync(sync, node, after, set));
            }
        }
        if (!now.throttledBy().isEmpty() && then.throttledBy().isEmpty()) {
            events.add(Action.emit(
                    Reason.WRITES_THROTTLED,
                    node + " slows writes so that " + now.throttledBy() + " can keep up",
                    node));
        }
        if (!now.diskError().isEmpty() && then.diskError().isEmpty()) {
            events.add(Action.emit(
                    Reason.DISK_BACKLOG_FAILING,
                    node + " keeps its replication backlog only in memory: " + now.diskError(),
                    node));
        }
        return events;
    }

    private static Action.Emit ofSync(
            ReplicationReport.FullSync sync, String upstream, NodeStatus report, ObservedSet set) {
        Optional<String> member = set.nodes().stream()
                .filter(node -> node.status()
                        .known()
                        .filter(status -> status.nodeId().equals(sync.replica()))
                        .isPresent())
                .map(ObservedNode::name)
                .findFirst()
                // The upstream also knows a member that does not answer the operator.
                .or(() -> report.peers().stream()
                        .filter(peer -> peer.nodeId().equals(sync.replica()))
                        .map(PeerReport::name)
                        .findFirst());
        return Action.emit(
                sync.attempts() < FAILING_ATTEMPTS ? Reason.FULL_SYNC_STARTED : Reason.FULL_SYNC_FAILING,
                "Full sync of " + member.orElse(sync.replica()) + " from " + upstream + ": " + sync.reason()
                        + ", attempt " + sync.attempts(),
                member.orElse(upstream));
    }
}
