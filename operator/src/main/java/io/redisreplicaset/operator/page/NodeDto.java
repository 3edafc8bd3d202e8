package io.redisreplicaset.operator.page;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The JSON form of a data node for the dashboard.
///
/// @param said its last reported status; null if it does not respond
/// @param silence the reason why it does not respond
/// @param kubernetesNode empty if its pod is missing or not scheduled
/// @param zone empty if unknown
record NodeDto(
        String name,
        boolean ready,
        @Nullable ReportedStatus said,
        String silence,
        String kubernetesNode,
        String zone,
        Controls.Panel panel) {
    /// The status that a data node last reported, as the dashboard shows it.
    ///
    /// @param upstream the name of the data node that it replicates from, or empty
    /// @param lagBytes null if unknown, or if the data node is not a replica
    /// @param writes `open`, `held` or `closed`
    /// @param memory null if the data node does not report it
    /// @param delay `busy`, `stalled` or empty
    record ReportedStatus(
            String role,
            long epoch,
            String upstream,
            String link,
            long offset,
            @Nullable Long lagBytes,
            String writes,
            @Nullable Memory memory,
            String delay) {}

    record Memory(long usedBytes, long maxBytes) {
        static Memory of(NodeStatus.Memory memory) {
            return new Memory(memory.usedBytes(), memory.maxBytes());
        }
    }

    static NodeDto of(ClusterView view, ObservedNode node, LagGauge lag, Controls.Panel panel) {
        KubernetesNodes hosts = view.observed().hosts();
        String kubernetesNode = hosts.names().getOrDefault(node.name(), "");
        // Hide the remembered zone of an unscheduled pod, which may be scheduled in another zone.
        String zone = kubernetesNode.isEmpty() ? "" : hosts.zones().getOrDefault(node.name(), "");
        return switch (node.status()) {
            case Observation.Known<NodeStatus>(NodeStatus status, Instant at) ->
                new NodeDto(node.name(), node.isReady(), said(view, status, at, lag), "", kubernetesNode, zone, panel);
            case Observation.Unknown<NodeStatus>(String why, Instant _) ->
                new NodeDto(
                        node.name(),
                        node.isReady(),
                        null,
                        node.failure().map(NodeFailure::sentence).orElse(why),
                        kubernetesNode,
                        zone,
                        panel);
        };
    }

    private static ReportedStatus said(ClusterView view, NodeStatus status, Instant at, LagGauge lag) {
        boolean follows = status.role() == NodeRole.REPLICA;
        Optional<String> upstream = status.link().upstream().filter(_ -> follows);
        return new ReportedStatus(
                status.role().word(),
                status.epoch(),
                upstream.map(view.observed()::nameAt).orElse(""),
                status.link().status().word(),
                status.history().offset(),
                follows ? lag.bytesBehind(status.position(), at).orElse(null) : null,
                writes(status.writes()),
                status.memory().equals(NodeStatus.Memory.UNKNOWN) ? null : Memory.of(status.memory()),
                delay(view, status));
    }

    private static String delay(ClusterView view, NodeStatus status) {
        if (view.busyNodes().isBusy(status)) {
            return "busy";
        }
        return view.busyNodes().isStalled(status) ? "stalled" : "";
    }

    private static String writes(NodeStatus.Writes writes) {
        if (writes.paused()) {
            return "held";
        }
        return writes.open() ? "open" : "closed";
    }
}
