package io.redisreplicaset.operator.topology;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// All nodes of a set that exist, in the order of their ordinals.
///
/// @param endpoint empty in a runtime where clients follow the label of the master by themselves
public record ObservedSet(List<ObservedNode> nodes, Optional<MasterEndpoint> endpoint, Hosts hosts) {
    public ObservedSet {
        nodes = nodes.stream()
                .sorted(Comparator.comparingInt(node -> SetIntent.ordinalOf(node.name())))
                .toList();
    }

    /// Of machines of which nothing is known.
    public ObservedSet(List<ObservedNode> nodes, Optional<MasterEndpoint> endpoint) {
        this(nodes, endpoint, Hosts.UNKNOWN);
    }

    /// Of a runtime where clients follow the label.
    public ObservedSet(List<ObservedNode> nodes) {
        this(nodes, Optional.empty());
    }

    public ObservedSet on(Hosts known) {
        return new ObservedSet(nodes, endpoint, known);
    }

    /// The same data nodes, with a master Service that leads to none of them.
    public ObservedSet unrouted(Instant now) {
        return new ObservedSet(nodes, Optional.of(new MasterEndpoint("", now)), hosts);
    }

    public Optional<ObservedNode> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }

    /// Who is reached at `host:port`; the address itself where that is none of the set's.
    public String nameAt(String address) {
        return nodes.stream()
                .filter(node -> node.address().map(Address::toString).equals(Optional.of(address)))
                .map(ObservedNode::name)
                .findFirst()
                .orElse(address);
    }

    /// The node that lives on this disk.
    public Optional<ObservedNode> disk(Voter voter) {
        return node(voter.name()).filter(node -> node.isDisk(voter.nodeId()));
    }

    /// The voter on that disk, by name where the disk has answered.
    public Voter met(String nodeId) {
        return nodes.stream()
                .filter(node -> node.isDisk(nodeId))
                .findFirst()
                .map(node -> new Voter(nodeId, node.name()))
                .orElseGet(() -> Voter.unmet(nodeId));
    }

    /// The status of that disk, however old.
    public Optional<NodeStatus> statusOf(Voter voter) {
        return disk(voter).flatMap(node -> node.status().known());
    }
}
