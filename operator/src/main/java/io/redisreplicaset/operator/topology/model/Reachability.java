package io.redisreplicaset.operator.topology.model;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Determines which data nodes are unreachable. Kubernetes needs about 50 seconds to notice a dead machine; peer
/// heartbeats notice within the detection timeout.
public record Reachability(ClusterView view) {
    /// Whether the data node responded to the coordinator's last request, even if only with `-LOADING`.
    public boolean answers(ObservedNode node) {
        return switch (node.status()) {
            case Observation.Known<NodeStatus> _ -> true;
            case Observation.Unknown<NodeStatus> unknown -> !unknown.progress().isEmpty();
        };
    }

    /// Whether the data node does not respond to the coordinator, and no peer has had a heartbeat for the detection
    /// timeout.
    public boolean isUnreachable(ObservedNode node) {
        return unreachableAt(node).filter(at -> !at.isAfter(view.now())).isPresent();
    }

    /// Returns when the data node counts as unreachable unless a heartbeat arrives first; empty while it responds.
    public Optional<Instant> unreachableAt(ObservedNode node) {
        return answers(node)
                ? Optional.empty()
                : Optional.of(lastPeerHeartbeat(node)
                        .orElse(node.seenSince())
                        .plus(view.intent().detectionTimeout()));
    }

    /// Whether the data node must be removed from the Services. A coordinator that reaches fewer than half of the data
    /// nodes may itself be partitioned, so it waits until the pod is reported not ready.
    public boolean isOutOfService(ObservedNode node) {
        return isUnreachable(node) && (reachesHalf() || !node.isReady());
    }

    /// Whether at least half of the data nodes answer. Otherwise no failover is possible.
    public boolean reachesHalf() {
        List<ObservedNode> nodes = view.observed().nodes();
        return 2 * nodes.stream().filter(this::answers).count() >= nodes.size();
    }

    /// Whether the pod is ready, and the data node is reachable (a dead kubelet leaves Ready stale) and not busy or
    /// stalled.
    public boolean isReady(ObservedNode node) {
        return node.isReady()
                && !isUnreachable(node)
                && view.fresh(node).filter(view.busyNodes()::isBusyOrStalled).isEmpty();
    }

    /// Returns when any peer last received a heartbeat from the data node, on the coordinator's clock.
    public Optional<Instant> lastPeerHeartbeat(ObservedNode node) {
        String address = node.address().map(Address::toString).orElse("");
        return view.observed().nodes().stream()
                .flatMap(witness -> view
                        .fresh(witness)
                        .flatMap(status -> status.peer(node.name()))
                        .filter(peer ->
                                peer.heardMillis() >= 0 && peer.address().equals(address))
                        .map(peer -> witness.status().at().minusMillis(peer.heardMillis()))
                        .stream())
                .max(Comparator.naturalOrder());
    }
}
