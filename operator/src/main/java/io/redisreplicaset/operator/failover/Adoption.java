package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerReport;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Corrects the replica set's status when a node turns out to be a newer master than the one named there. This happens
/// if the operator crashed right after a promotion, or if the status was lost or restored from a backup.
///
/// It also happens if a promotion takes effect after another operator has aborted the election. That case is reported
/// as a normal failover.
final class Adoption {
    private final ClusterView view;

    Adoption(ClusterView view) {
        this.view = view;
    }

    Optional<FailoverStep> step(CoordinatorState memory) {
        SetRecord record = view.record();
        long known = record.masterEpoch();
        for (ObservedNode node : view.observed().nodes()) {
            Optional<NodeStatus> status = view.fresh(node)
                    .filter(seen -> seen.role() == NodeRole.MASTER)
                    .filter(seen -> seen.epoch() > known && (seen.epoch() > record.targetedEpoch() || wasTarget(seen)));
            if (status.isPresent()) {
                return Optional.of(adopt(node, status.get(), memory));
            }
        }
        return Optional.empty();
    }

    /// Whether the record had this master as a target. That of a [PermitRenewal] has an epoch below the permit's limit.
    private boolean wasTarget(NodeStatus master) {
        SetRecord record = view.record();
        return master.epoch() == record.targetedEpoch()
                || (record.hasOpenPermit() && record.mayBeSelfElected(master.epoch()) && !master.isSelfElected());
    }

    private FailoverStep adopt(ObservedNode node, NodeStatus status, CoordinatorState memory) {
        SetRecord record = view.record();
        SetRecord next = record.withMaster(
                        new MasterRecord(new Voter(status.nodeId(), node.name()), status.epoch()), status.rootEpoch())
                .withDurability(status.durability());
        if (!wasTarget(status)) {
            VoterGroup reportedVoters = votersOf(status);
            boolean areCommitted = status.writes().committedEpoch() >= status.epoch();
            next = areCommitted
                    ? next.withVoters(reportedVoters, Optional.empty())
                    : LatestMarker.withoutPredecessor(next, reportedVoters);
        }
        next = next.withPossibleMastersUpTo(status.permitLimit());
        String words = node.name() + " is master of epoch " + status.epoch() + ", which the status had not recorded";
        Optional<Attempt> closed =
                wasTarget(status) ? closedAttempt(next.master().orElseThrow(), memory) : Optional.empty();
        Action.SaveRecord save = closed.isPresent()
                ? new FailoverReport(view, closed.get(), memory).save(next)
                : new Action.SaveRecord(
                        record.version(), next, List.of(Action.emit(Reason.MASTER_ELECTED, words, node.name())));
        return new FailoverStep(
                List.of(save),
                memory,
                SetPhase.of(view.with(next), List.of(), memory).phase(),
                words);
    }

    /// Returns the election that promoted `master` despite being aborted, so that it can be reported.
    ///
    /// If this operator never saw that election, it assumes a failover if the master has changed. Otherwise it
    /// assumes that only the voting nodes changed, and returns empty.
    private Optional<Attempt> closedAttempt(MasterRecord master, CoordinatorState memory) {
        Optional<Voter> from = view.record().master().map(MasterRecord::node);
        Optional<Voter> target = Optional.of(master.node());
        Optional<Attempt> seen = memory.outage()
                .promoting()
                .filter(attempt ->
                        attempt.epoch() == master.epoch() && attempt.target().equals(target));
        if (seen.isPresent() || from.isEmpty() || from.equals(target)) {
            return seen;
        }
        return Optional.of(new Attempt(
                master.epoch(),
                "",
                FailoverKind.FAILOVER,
                FailoverStage.PROMOTING,
                from,
                target,
                Optional.empty(),
                "promoted after its failover attempt was aborted",
                LastFailover.UNKNOWN,
                view.now()));
    }

    /// Returns the voting nodes as the master lists them, by disk id. A node's name is added if the operator or the
    /// master has been in contact with it.
    private VoterGroup votersOf(NodeStatus master) {
        Map<String, String> names = new HashMap<>();
        for (PeerReport peer : master.peers()) {
            names.put(peer.nodeId(), peer.name());
        }
        List<Voter> voters = new ArrayList<>();
        for (String nodeId : master.history().marker().voters()) {
            Voter voter = view.observed().voterOf(nodeId);
            String peerName = names.get(nodeId);
            voters.add(voter.isNamed() || peerName == null ? voter : new Voter(nodeId, peerName));
        }
        return new VoterGroup(voters, master.history().marker().writeQuorum());
    }
}
