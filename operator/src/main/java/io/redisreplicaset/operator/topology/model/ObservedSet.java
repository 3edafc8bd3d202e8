package io.redisreplicaset.operator.topology.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// All existing data nodes of a replica set, sorted by ordinal.
///
/// @param endpoint the master Service's endpoint; empty in a runtime that routes clients by the role label
public record ObservedSet(
        List<ObservedNode> nodes, Optional<MasterEndpoint> endpoint, KubernetesNodes hosts, StopFacts stopFacts) {
    public ObservedSet {
        List<ObservedNode> sorted = new ArrayList<>(nodes);
        sorted.sort(Comparator.comparingInt(node -> SetIntent.ordinalOf(node.name())));
        nodes = List.copyOf(sorted);
    }

    /// Creates an observation without information about Kubernetes nodes.
    public ObservedSet(List<ObservedNode> nodes, Optional<MasterEndpoint> endpoint) {
        this(nodes, endpoint, KubernetesNodes.UNKNOWN, StopFacts.NONE);
    }

    public ObservedSet on(KubernetesNodes known) {
        return new ObservedSet(nodes, endpoint, known, stopFacts);
    }

    public ObservedSet with(StopFacts facts) {
        return new ObservedSet(nodes, endpoint, hosts, facts);
    }

    /// Returns a copy in which the master Service has no endpoint.
    public ObservedSet unrouted(Instant now) {
        return new ObservedSet(nodes, Optional.of(new MasterEndpoint("", now)), hosts, stopFacts);
    }

    public Optional<ObservedNode> node(String name) {
        for (ObservedNode node : nodes) {
            if (node.name().equals(name)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /// Returns the name of the data node at `host:port`, or the address itself if no data node has it.
    public String nameAt(String address) {
        return nodes.stream()
                .filter(node -> node.address().map(Address::toString).equals(Optional.of(address)))
                .map(ObservedNode::name)
                .findFirst()
                .orElse(address);
    }

    /// Returns the data node that matches the voter's name and node ID. Empty if that node now has a new disk,
    /// because a new disk gets a new ID.
    public Optional<ObservedNode> disk(Voter voter) {
        return node(voter.name()).filter(node -> node.isDisk(voter.nodeId()));
    }

    /// Builds a `Voter` from a node ID, by looking up the data node that reports this ID. If there is none, the
    /// name is a placeholder.
    public Voter voterOf(String nodeId) {
        return nodes.stream()
                .filter(node -> node.isDisk(nodeId))
                .findFirst()
                .map(node -> new Voter(nodeId, node.name()))
                .orElseGet(() -> Voter.unnamed(nodeId));
    }

    /// Returns the voter's last known status, regardless of age.
    public Optional<NodeStatus> statusOf(Voter voter) {
        return disk(voter).flatMap(node -> node.status().known());
    }
}
