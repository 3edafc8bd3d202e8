package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Elects the best reachable data node after a data loss was accepted, and dismisses the previous voters.
///
/// @param rootEpoch the set's lineage
/// @param preferred the node that wins a tie
/// @param candidates the nodes that have voted, by ordinal
record DataLossElection(ClusterView view, long rootEpoch, Optional<Voter> preferred, List<Candidate> candidates) {
    /// Whether the user has approved data loss with the `allow-data-loss` annotation. The annotation names an epoch,
    /// and is valid only until a later election chooses a master. [RecycledVolumes] need none.
    static boolean isApproved(ClusterView view) {
        if (RecycledVolumes.needsNoApproval(view)) {
            return true;
        }
        SetRecord record = view.record();
        return view.intent().allowDataLoss().isPresent()
                && view.intent().allowDataLoss().getAsLong() >= record.targetedEpoch()
                && view.intent().allowDataLoss().getAsLong() <= record.epoch();
    }

    /// Whether a loss is approved, or `acceptDataLossAfterSeconds` has passed.
    static boolean mayBeHeld(ClusterView view, CoordinatorState memory) {
        return isApproved(view) || memory.outage().dueLoss(view).isPresent();
    }

    /// @param risk why no safe election is possible
    ElectionResult result(String risk) {
        boolean isRecycled = RecycledVolumes.isFirstElection(view);
        boolean isByPolicy = !isApproved(view);
        String approval = isByPolicy ? LossPolicy.FIELD : DataLoss.APPROVED;
        long value = isByPolicy
                ? view.intent().acceptDataLossAfter().orElseThrow().toSeconds()
                : view.intent().allowDataLoss().orElse(0);
        PossibleLoss loss = isRecycled
                ? RecycledVolumes.loss()
                : PossibleLoss.ofReplicatedData(approval + ": " + value + "; " + risk);
        return candidates.stream()
                .filter(candidate -> !candidate.isBusy())
                .min(Comparator.comparing((Candidate candidate) -> !candidate.isOfLineage(rootEpoch))
                        .thenComparing(new CandidateOrder(preferred)))
                .<ElectionResult>map(winner -> new ElectionResult.Won(
                        winner.voter(),
                        view.intent()
                                .groupOf(candidates.stream()
                                        .filter(candidate -> mayVote(candidate, winner))
                                        .map(Candidate::voter)
                                        .toList()),
                        winner.rootEpoch(view.record()),
                        VotersBefore.ARE_DISMISSED,
                        "holds " + winner.position().inWords() + ", the most recent among the reachable nodes"
                                + (isRecycled ? "" : "; by " + approval),
                        Optional.of(loss),
                        List.of()))
                .orElseGet(() -> new ElectionResult.Lacking("no reachable node can be promoted", false));
    }

    private boolean mayVote(Candidate replica, Candidate master) {
        return !replica.isBusy() && canSync(replica, master) && !mayPredateLoss(replica, master);
    }

    /// Whether an earlier loss may have dismissed the replica, which could have the only copy of the lost writes. Its
    /// full sync keeps them aside only if it is no voter then, so it gets its vote afterwards.
    private boolean mayPredateLoss(Candidate replica, Candidate master) {
        return replica.status().hasHistory()
                && replica.status().historyEpoch() < master.status().historyEpoch()
                && !view.record().isVoter(replica.voter().nodeId());
    }

    /// A master never overwrites a data set that began before its own. As a voter, such a replica could keep every
    /// write from committing.
    private boolean canSync(Candidate replica, Candidate master) {
        return !replica.status().hasHistory() || replica.status().rootEpoch() >= master.rootEpoch(view.record());
    }
}
