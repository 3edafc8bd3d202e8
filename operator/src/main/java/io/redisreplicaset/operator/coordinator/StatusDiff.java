package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.PeerReport;
import java.util.List;
import java.util.Optional;

/// Decides whether a node's status has changed enough to trigger a reconcile. Replication offsets and elapsed times
/// change constantly, so they trigger none; a reconcile simply reads their latest values.
public final class StatusDiff {
    private StatusDiff() {}

    public static boolean differ(Observation<NodeStatus> before, Observation<NodeStatus> after) {
        return !stablePart(before).equals(stablePart(after)) || !loading(before).equals(loading(after));
    }

    /// Returns the loading progress, which is all that a node reports while it loads its data at startup.
    private static String loading(Observation<NodeStatus> fact) {
        return fact instanceof Observation.Unknown<NodeStatus> unknown ? unknown.progress() : "";
    }

    private static Optional<NodeStatus> stablePart(Observation<NodeStatus> fact) {
        return fact.known().map(StatusDiff::withoutVolatileFields);
    }

    private static NodeStatus withoutVolatileFields(NodeStatus status) {
        List<PeerReport> peers = status.peers().stream()
                .map(peer -> new PeerReport(
                        peer.name(),
                        peer.address(),
                        peer.nodeId(),
                        peer.connected(),
                        Math.min(0, peer.heardMillis()),
                        peer.promisedEpoch(),
                        peer.isNotServing()))
                .toList();
        NodeStatus.History history = status.history();
        NodeStatus.Link link = status.link();
        return new NodeStatus(
                status.nodeId(),
                status.runId(),
                status.role(),
                status.epoch(),
                status.promise(),
                new NodeStatus.History(history.marker(), 0, history.intact(), history.empty(), history.loadedPercent()),
                status.writes(),
                new NodeStatus.Link(link.upstream(), link.status(), 0, link.synced(), link.error()),
                status.disk(),
                status.shuttingDown(),
                status.priority(),
                peers,
                status.certificates(),
                status.source(),
                NodeStatus.Timing.NONE,
                reportedMemory(status),
                withoutAges(status.activity()),
                status.durability(),
                status.runtimeChanges(),
                status.shard(),
                status.replication().withoutReach(),
                status.cpu());
    }

    /// Returns the memory figures whose change should trigger a reconcile. Only the master's figures affect status
    /// conditions. `used_memory` is left out, because it changes constantly.
    private static NodeStatus.Memory reportedMemory(NodeStatus status) {
        NodeStatus.Memory memory = status.memory();
        return status.role() == NodeRole.MASTER
                ? new NodeStatus.Memory(0, memory.maxBytes(), memory.budget(), memory.restored())
                : NodeStatus.Memory.UNKNOWN;
    }

    /// Removes how long the node has been busy or lagging, so that this growing number triggers no reconciles. The
    /// failover state machine schedules its own checks while the node stays in that state.
    private static Activity withoutAges(Activity activity) {
        return new Activity(activity.work(), 0, activity.isLagging() ? 1 : 0, "");
    }
}
