package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Everything that the failover logic needs for one decision: the persisted failover state, the observed state, the
/// desired state and the current time.
public record ClusterView(SetRecord record, ObservedSet observed, SetIntent intent, Instant now) {
    public ClusterView with(SetRecord otherRecord) {
        return new ClusterView(otherRecord, observed, intent, now);
    }

    /// Returns a copy with the missing names of voting nodes filled in, by matching their node IDs against the
    /// observed data nodes.
    public ClusterView withVoterNames() {
        return record.voters().stream().allMatch(Voter::isNamed)
                ? this
                : with(record.withVoters(
                        record.config().withNames(observed),
                        record.unfinished().map(group -> group.withNames(observed))));
    }

    /// Whether a data node knows of a later election than the stored status does. This means that the status was
    /// lost or restored from a backup, and may name an outdated master.
    public boolean recordIsBehind() {
        return observed.nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .anyMatch(status ->
                        status.knowsOfEpoch(epoch -> epoch > record.epoch() && record.canBeFollowedBy(epoch)));
    }

    /// Returns the data node's last reported status, or empty if that is older than the failure detection timeout
    /// and so too old to act on.
    public Optional<NodeStatus> fresh(ObservedNode node) {
        return node.freshStatus(now, intent.detectionTimeout());
    }

    public Optional<NodeStatus> fresh(Voter voter) {
        return observed.disk(voter).flatMap(this::fresh);
    }

    public Optional<NodeStatus> fresh(String name) {
        return observed.node(name).flatMap(this::fresh);
    }

    /// Returns the current master's status. Empty unless the node has recently confirmed that it is master, with the
    /// same epoch that the operator has stored.
    public Optional<NodeStatus> servingMaster() {
        return record.master()
                .flatMap(master -> fresh(master.node()).filter(status -> status.isMasterOf(master.epoch())));
    }

    /// Whether no other data node can have been master since the recorded one. Only then may a decision rest on that
    /// master's word alone: otherwise a successor may have other voters and more writes.
    public boolean recordedMasterIsLatest() {
        return record.master()
                        .filter(master -> master.epoch() == record.targetedEpoch())
                        .isPresent()
                && !recordIsBehind()
                && !hasUnrecordedPermit();
    }

    /// Whether a data node holds a permit that the status has lost, and under which a master may have been elected.
    public boolean hasUnrecordedPermit() {
        return anyStatus(status -> status.permitLimit() > record.targetedEpoch());
    }

    /// Whether a permit is open, and no data node shows that it was used or that the status is outdated.
    public boolean permitSeemsUnused() {
        return record.hasOpenPermit()
                && !recordIsBehind()
                && !hasUnrecordedPermit()
                && !anyStatus(status -> status.historyEpoch() > record.masterEpoch());
    }

    private boolean anyStatus(Predicate<NodeStatus> matches) {
        return observed.nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .anyMatch(matches);
    }

    /// Whether so many intact voters have promised nothing after the recorded master that it has no elected successor.
    private boolean votersConfirmMaster() {
        return permitSeemsUnused()
                && record.config().voters().stream()
                                .flatMap(voter -> fresh(voter).stream())
                                .filter(status -> status.intact() && status.promisedEpoch() <= record.masterEpoch())
                                .count()
                        >= record.config().electionQuorum();
    }

    /// Returns the status of the serving master if it holds every acknowledged write; see [#recordedMasterIsLatest].
    public Optional<NodeStatus> latestMaster() {
        return servingMaster().filter(_ -> recordedMasterIsLatest() || votersConfirmMaster());
    }

    public BusyNodes busyNodes() {
        return new BusyNodes(this);
    }

    /// Returns the durability mode, such as `Quorum`, under which writes were last acknowledged. Elections must use
    /// this mode, because a new mode in the spec may still be rolling out.
    public Durability durability() {
        Durability wanted = intent.durability();
        Durability recorded = record.durability().orElse(wanted);
        // If the stored status is outdated and the spec asks for quorum writes, assume that they are already in effect.
        // A master that the status does not know about may have acknowledged writes in that mode.
        return !recorded.waitsForQuorum() && wanted.waitsForQuorum() && recordIsBehind() ? wanted : recorded;
    }

    /// Whether a master may have acknowledged writes that no replica has, so that a failover may lose them. A master
    /// that the record does not know may have run the mode of the spec or of any data node.
    public boolean mayHaveAsyncWrites() {
        return !record.durability().orElse(intent.durability()).waitsForQuorum()
                || record.unreplicated().mayBeAsync()
                || hadAsyncFirstTarget()
                || (hadUnknownMaster()
                        && (!intent.durability().waitsForQuorum()
                                || anyStatus(status -> status.durability().equals(Optional.of(Durability.ASYNC)))));
    }

    /// Whether the data comes from a master that the record does not know, and whose mode is therefore unproven.
    public boolean hadUnknownMaster() {
        return record.hasUnknownPredecessor() || anyStatus(this::hasUnrecordedMarker);
    }

    /// A record that had no mode yet gets that of its target, unless it is `Async`. The spec may have changed since.
    private boolean hadAsyncFirstTarget() {
        return record.targetedEpoch() > 0
                && record.master().isEmpty()
                && record.durability().isEmpty();
    }

    /// Whether the data node holds this set's data from a master for which the record has no target.
    public boolean hasUnrecordedMarker(NodeStatus status) {
        return status.historyEpoch() > record.targetedEpoch()
                && (!record.isInitialized() || status.rootEpoch() == record.rootEpoch());
    }

    /// Whether this is a healthy replica: it has caught up with the current master, is not blocked in a long
    /// command, and is still applying writes.
    public boolean isSynced(NodeStatus status) {
        return status.link().synced() && appliesCurrentEpoch(status);
    }

    /// Whether the replica applies the current master's stream, however far it is behind.
    public boolean isStreaming(NodeStatus status) {
        return status.link().status() == LinkStatus.UP && appliesCurrentEpoch(status);
    }

    private boolean appliesCurrentEpoch(NodeStatus status) {
        long epoch = record.masterEpoch();
        return status.role() == NodeRole.REPLICA
                && status.historyEpoch() == epoch
                && !busyNodes().isBusyOrStalled(status);
    }

    /// Counts the nodes in `group` that hold the current data: the master and its synced replicas.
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

    /// Whether the data is so far only in the memory of the master and its remaining replicas. Another data node's
    /// volume may then hold the only saved copy, and must not be given up.
    public boolean awaitsSavedCopy() {
        return servingMaster().filter(NodeStatus::awaitsSave).isPresent()
                && wantedNodes().stream()
                        .flatMap(node -> fresh(node).stream())
                        .filter(this::isSynced)
                        .allMatch(NodeStatus::awaitsSave);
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
        List<ObservedNode> wanted = new ArrayList<>(observed.nodes());
        wanted.removeIf(node -> !intent.wants(node.name()));
        return wanted;
    }

    /// Whether a new pod would be like the present one. Its volume may still be due for replacement.
    public boolean hasDesiredPod(ObservedNode node) {
        return node.revision().equals(intent.revision());
    }

    /// Whether the data node has the desired pod and volume.
    public boolean isUpToDate(ObservedNode node) {
        return hasDesiredPod(node) && !changes().replacingVolume().contains(node.name());
    }

    public MemberChanges changes() {
        return observed.stopFacts().changes();
    }

    /// Whether the data node's present disk outlives its pod.
    public boolean hasVolume(ObservedNode node) {
        return intent.persistent() && !changes().addingVolume().contains(node.name());
    }

    public boolean isUpToDate(String name) {
        return observed.node(name).filter(this::isUpToDate).isPresent();
    }

    public boolean hasBeenReady(ObservedNode node, Duration time) {
        return node.readySince().filter(since -> !since.plus(time).isAfter(now)).isPresent();
    }

    /// Why the master refuses to replicate to this data node, worded to follow its name. The data node itself cannot
    /// report that, because its release is too old.
    public Optional<String> tooOld(ObservedNode node) {
        return fresh(node)
                .flatMap(status -> servingMaster()
                        .flatMap(master -> master.replication()
                                .types()
                                .heldBeyond(status.replication().types())))
                .map(keys -> "runs a release that cannot hold the set's " + keys
                        + ", and gets no data (use a newer image, or delete those keys)");
    }
}
