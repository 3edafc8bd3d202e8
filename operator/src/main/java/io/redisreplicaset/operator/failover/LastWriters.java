package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The voters that may have been master last: the recorded master, or the target of a later promotion with an unknown
/// outcome. If that target is unknown too, it may be any voter.
///
/// A master holds every write that it acknowledged, in any durability mode, and its promise ends its epoch. A killed
/// master becomes intact again only under a later master, so an intact one has lost nothing.
///
/// @param promisers the voters that have promised in this election, by node id
record LastWriters(ClusterView view, Map<String, Candidate> promisers) {
    /// Whether the latest master has promised with all its writes, which decides an election by itself. That is
    /// safe, except for a [#lossWithSuccessor], which the caller must report.
    boolean latestMasterPromised() {
        return unbrokenMaster().isPresent()
                || lossWithSuccessor().isPresent()
                || (recordedMaster()
                                .or(this::masterOfUnusedPermit)
                                .filter(this::promisedIntact)
                                .isPresent()
                        && view.record().groups().stream().allMatch(this::wouldRevealALaterEpoch));
    }

    /// Returns the possible last masters that may have acknowledged writes which `winner` lacks.
    ///
    /// @param lastTarget the last election's winner; any write that it lacked was reported when it won
    List<Voter> notCoveredBy(Candidate winner, Optional<Voter> lastTarget) {
        return unbrokenMaster()
                .or(this::recordedMaster)
                .or(this::masterOfUnusedPermit)
                .or(() -> lastTarget.filter(_ -> !view.recordIsBehind() && !hasUnrecordedDataOrPermit()))
                .map(List::of)
                .orElseGet(view.record()::voters)
                .stream()
                .filter(voter -> promiseOf(voter)
                        .filter(status -> status.intact() && status.position().compareTo(winner.position()) <= 0)
                        .isEmpty())
                .toList();
    }

    /// Whether the voters may have elected a master that was never recorded, so that no loss was reported for it.
    boolean mayHaveUnrecordedMaster(Candidate winner) {
        return (view.record().hasOpenPermit() && !view.permitSeemsUnused())
                || view.record().mayBeSelfElected(winner.status().historyEpoch());
    }

    /// Present if the master has outlived the disks of a majority under a permit, and all other voters have promised.
    /// That majority may have elected a successor, but no disk has its writes, so waiting cannot bring them back.
    Optional<PossibleLoss> lossWithSuccessor() {
        SetRecord record = view.record();
        List<Voter> silent = record.voters().stream()
                .filter(voter -> promiseOf(voter).isEmpty())
                .toList();
        return record.master()
                .filter(_ -> view.permitSeemsUnused()
                        && silent.size() >= record.config().majority()
                        && silent.stream().allMatch(view::isGone))
                .filter(master -> promiseOf(master.node())
                        .filter(status -> status.isUnbrokenMasterOf(master.epoch()))
                        .isPresent())
                .map(master -> PossibleLoss.ofReplicatedData(
                        "most voters lost their disks; if they had elected a successor of "
                                + master.node().name() + ", its writes are lost"));
    }

    /// Whether a [#lossWithSuccessor] is unlikely because enough of the lost voters seemed to stop as the master's
    /// followers, and `winner` has all of that master's writes.
    boolean seemsToLoseNothing(Candidate winner, Set<Voter> stoppedFollowers) {
        return witnesses() + stoppedFollowers.stream().filter(view::isGone).count()
                        >= view.record().config().electionQuorum()
                && view.record()
                        .master()
                        .flatMap(master -> promiseOf(master.node()))
                        .filter(status -> status.intact() && status.position().compareTo(winner.position()) <= 0)
                        .isPresent();
    }

    /// A self-elected master acknowledges nothing before a majority has acknowledged its marker, and that majority
    /// would include one of these witnesses.
    private Optional<Voter> masterOfUnusedPermit() {
        return view.record()
                .master()
                .filter(_ -> view.permitSeemsUnused()
                        && witnesses() >= view.record().config().electionQuorum())
                .map(MasterRecord::node);
    }

    private long witnesses() {
        return promisers.values().stream()
                .filter(candidate -> acknowledgedNoSuccessor(candidate.status()))
                .count();
    }

    /// An intact voter would still have a successor's marker. Any other would have stored the successor's epoch first,
    /// and could never again be a replica of the recorded master, even after a kill.
    private boolean acknowledgedNoSuccessor(NodeStatus status) {
        return status.intact()
                || (status.role() == NodeRole.REPLICA
                        && status.epoch() == view.record().masterEpoch());
    }

    private Optional<Voter> unbrokenMaster() {
        return promisers.values().stream()
                .filter(candidate ->
                        candidate.status().isUnbrokenMasterOf(view.record().targetedEpoch()))
                .filter(candidate -> !steppedDownUnasked(candidate.status()))
                .filter(_ -> !view.recordIsBehind() && !hasUnrecordedDataOrPermit())
                .map(Candidate::voter)
                .findFirst();
    }

    /// Whether the master stepped down although the status has no later epoch. A peer may have told it of one, which
    /// its own status does not show.
    private boolean steppedDownUnasked(NodeStatus master) {
        return master.role() == NodeRole.FENCED
                && master.epoch() == view.record().epoch();
    }

    private Optional<Voter> recordedMaster() {
        return view.record()
                .master()
                .filter(_ -> view.recordedMasterIsLatest() && !hasUnrecordedDataOrPermit())
                .map(MasterRecord::node);
    }

    private boolean hasUnrecordedDataOrPermit() {
        return view.hasUnrecordedPermit()
                || view.observed().nodes().stream()
                        .flatMap(node -> node.status().known().stream())
                        .anyMatch(
                                status -> status.historyEpoch() > view.record().targetedEpoch());
    }

    /// A `QuorumFsync` master that was killed before its marker reached its disk may lack its predecessor's writes.
    private boolean promisedIntact(Voter master) {
        return promiseOf(master)
                .filter(status -> status.intact()
                        && status.historyEpoch() == view.record().masterEpoch())
                .isPresent();
    }

    /// Pods also restart when an old status is restored, so a restarted master needs witnesses that it is the latest.
    /// A write quorum includes a voter of every election, and a promise survives a kill.
    private boolean wouldRevealALaterEpoch(VoterGroup group) {
        List<Voter> silent = group.voters().stream()
                .filter(voter -> promiseOf(voter).isEmpty())
                .toList();
        return group.size() - silent.size() >= group.writeQuorum()
                || silent.stream().allMatch(view::isGone);
    }

    private Optional<NodeStatus> promiseOf(Voter voter) {
        return Optional.ofNullable(promisers.get(voter.nodeId())).map(Candidate::status);
    }
}
