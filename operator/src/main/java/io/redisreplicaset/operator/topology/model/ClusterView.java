package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.NodeRole;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// All inputs to a decision at one instant of the coordinator's clock: failover record, observed state and desired
/// state.
public record ClusterView(SetRecord record, ObservedSet observed, SetIntent intent, Instant now) {
    public ClusterView with(SetRecord otherRecord) {
        return new ClusterView(otherRecord, observed, intent, now);
    }

    /// Returns a copy in which voters known only by node ID are named after the data nodes that now report those IDs.
    public ClusterView withVoterNames() {
        boolean allAreMet = record.groups().stream()
                .flatMap(group -> group.voters().stream())
                .allMatch(Voter::isNamed);
        return allAreMet
                ? this
                : with(record.withVoters(
                        record.config().withNames(observed),
                        record.unfinished().map(group -> group.withNames(observed))));
    }

    /// Whether a data node knows of a later epoch than the set's stored status. The status was then lost or
    /// restored from a backup, and may not name the latest master.
    public boolean recordIsBehind() {
        return observed.nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .anyMatch(status ->
                        status.knowsOfEpoch(epoch -> epoch > record.epoch() && record.canBeFollowedBy(epoch)));
    }

    /// Returns the data node's status if it is recent enough to act on: no older than the detection timeout.
    public Optional<NodeStatus> fresh(ObservedNode node) {
        return node.freshStatus(now, intent.detectionTimeout());
    }

    public Optional<NodeStatus> fresh(Voter voter) {
        return observed.disk(voter).flatMap(this::fresh);
    }

    public Optional<NodeStatus> fresh(String name) {
        return observed.node(name).flatMap(this::fresh);
    }

    /// Returns the recorded master's status, if it is fresh and confirms that the node is master of the recorded epoch.
    public Optional<NodeStatus> servingMaster() {
        return record.master()
                .flatMap(master -> fresh(master.node()).filter(status -> status.isMasterOf(master.epoch())));
    }

    public BusyNodes busyNodes() {
        return new BusyNodes(this);
    }

    /// Returns the durability mode under which writes were last acknowledged, which an election must follow. The
    /// spec may name another during a rolling update.
    public Durability durability() {
        Durability wanted = intent.durability();
        Durability recorded = record.durability().orElse(wanted);
        // If the stored status is outdated, use the spec's stricter mode: a master that was never recorded may already
        // have acknowledged writes under it.
        return !recorded.waitsForQuorum() && wanted.waitsForQuorum() && recordIsBehind() ? wanted : recorded;
    }

    /// Whether this is a synced replica with the current epoch's data that is neither busy nor stalled.
    public boolean isSynced(NodeStatus status) {
        long epoch = record.master().map(MasterRecord::epoch).orElse(0L);
        return status.role() == NodeRole.REPLICA
                && status.link().synced()
                && status.historyEpoch() == epoch
                && !busyNodes().isBusyOrStalled(status);
    }

    /// Counts the group's voters that have the current epoch's data: the master and its synced replicas.
    public long holders(VoterGroup group) {
        return group.voters().stream()
                .filter(voter -> fresh(voter)
                        .filter(status -> isSynced(status)
                                || record.master()
                                        .filter(master -> master.node().equals(voter))
                                        .isPresent())
                        .isPresent())
                .count();
    }

    /// Whether the voter's disk was lost: the data node with its name now reports a different node ID.
    public boolean isGone(Voter voter) {
        return observed.node(voter.name())
                .flatMap(node -> node.status().known())
                .filter(status -> !status.nodeId().equals(voter.nodeId()))
                .isPresent();
    }

    public boolean wasRefusedLately(ObservedNode node, String command) {
        return node.refusal()
                .filter(refusal -> refusal.command().equals(command)
                        && refusal.at().plus(Deadlines.COMMAND_RETRY).isAfter(now))
                .isPresent();
    }

    /// Returns the existing data nodes whose ordinals are within the desired replica count.
    public List<ObservedNode> wantedNodes() {
        return observed.nodes().stream()
                .filter(node -> intent.wants(node.name()))
                .toList();
    }
}
