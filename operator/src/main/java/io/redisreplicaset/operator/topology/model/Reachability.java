package io.redisreplicaset.operator.topology.model;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Determines which data nodes are unreachable. Kubernetes needs about 50 seconds to notice a dead machine; peer
/// heartbeats notice within the detection timeout.
public record Reachability(ClusterView view) {
    /// Whether the data node responded to the operator's last request, even if only with `-LOADING`.
    public boolean answers(ObservedNode node) {
        return switch (node.status()) {
            case Observation.Known<NodeStatus> _ -> true;
            case Observation.Unknown<NodeStatus> unknown -> !unknown.progress().isEmpty();
        };
    }

    /// Whether the data node has started, and answers only that it is loading its data.
    public boolean isLoading(String name) {
        return view.observed()
                .node(name)
                .filter(node -> answers(node) && node.status().known().isEmpty())
                .isPresent();
    }

    /// Whether the data node does not respond to the operator, and no other data node has heard from it within the
    /// failure detection timeout.
    public boolean isUnreachable(ObservedNode node) {
        return unreachableAt(node).filter(at -> !at.isAfter(view.now())).isPresent();
    }

    /// Returns the time at which a silent data node will be declared unreachable, unless a peer hears from it
    /// first. Empty if it responds to the operator.
    public Optional<Instant> unreachableAt(ObservedNode node) {
        return answers(node)
                ? Optional.empty()
                : Optional.of(lastPeerHeartbeat(node)
                        .orElse(node.seenSince())
                        .plus(view.intent().detectionTimeout()));
    }

    /// Whether an unreachable data node must be removed from the Services. If the operator reaches fewer than half
    /// of the data nodes, its own network may be at fault. It then also waits for Kubernetes to report the pod as
    /// not ready.
    public boolean isOutOfService(ObservedNode node) {
        return isUnreachable(node) && (reachesHalf() || !node.isReady());
    }

    /// Returns a suffix for a message that lists the timeouts which latency may have caused, with the remedy. It
    /// leaves out a data node that its peers have lost too, while half of the set answers.
    public String timeoutNote() {
        StringBuilder note = new StringBuilder();
        for (ObservedNode node : view.observed().nodes()) {
            if (node.status() instanceof Observation.Unknown<NodeStatus> unknown
                    && unknown.isTimeout()
                    && node.failure().isEmpty()
                    && !(reachesHalf() && isUnreachable(node))) {
                note.append("; ").append(node.name()).append(": ").append(unknown.why());
            }
        }
        return note.isEmpty() ? "" : note + " (" + NetworkDeadlines.ADVICE + ")";
    }

    /// Whether at least half of the data nodes answer. Otherwise no failover is possible.
    public boolean reachesHalf() {
        List<ObservedNode> nodes = view.observed().nodes();
        return 2 * nodes.stream().filter(this::answers).count() >= nodes.size();
    }

    /// Whether the data node can serve clients: its pod is ready, and it is reachable, not blocked in a long
    /// command, and not stuck replicating. The pod's Ready condition alone is not enough, because it goes stale
    /// when the kubelet dies.
    public boolean isReady(ObservedNode node) {
        return node.isReady()
                && !isUnreachable(node)
                && view.fresh(node).filter(view.busyNodes()::isBusyOrStalled).isEmpty();
    }

    /// Returns when another data node last received a heartbeat from this one, on the operator's clock.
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

    /// Whether every data node that answers the operator has a working heartbeat connection to this voter.
    public boolean isHeardByAll(Voter voter) {
        long timeoutMillis = view.intent().detectionTimeout().toMillis();
        return view.observed().nodes().stream()
                .flatMap(node -> view.fresh(node).stream())
                .allMatch(witness -> witness.peer(voter.name())
                        .filter(peer -> peer.nodeId().equals(voter.nodeId()))
                        .filter(peer -> peer.isHeardWithin(timeoutMillis))
                        .isPresent());
    }
}
