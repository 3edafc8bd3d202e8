package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.util.Map;
import java.util.Optional;

/// Elects the best voter of an initialized set, or the best data node if a loss is accepted. A switchover and a
/// bootstrap on existing data use it too.
///
/// @param unrecorded the voters as the data nodes' own data names them, if the status was lost or is outdated
/// @param dueLoss present if `acceptDataLossAfterSeconds` has passed
record FailoverElection(
        Electorate electorate,
        Optional<LatestMarker> unrecorded,
        WinnerChoice choice,
        Optional<LossCountdown> dueLoss) {
    /// @param asksAll whether the data nodes without a vote are asked even if no loss is accepted
    static FailoverElection of(
            ClusterView seen, WinnerChoice choice, Optional<LossCountdown> dueLoss, boolean asksAll) {
        Optional<LatestMarker> unrecorded = LatestMarker.ofUnknownPredecessor(seen);
        ClusterView view = unrecorded
                .map(marker -> seen.with(seen.record().withVoters(marker.voters(), Optional.empty())))
                .orElse(seen);
        boolean mayLoseData = DataLossElection.isApproved(view) || dueLoss.isPresent();
        return new FailoverElection(Electorate.of(view, asksAll || mayLoseData), unrecorded, choice, dueLoss);
    }

    /// Returns the view whose record has the `unrecorded` voters, if there are any.
    ClusterView view() {
        return electorate.view();
    }

    /// Tries to elect a master among only the [ServingCandidates]. Returns empty if their votes are too few.
    Optional<ElectionResult> amongThoseThatCanServe(Map<String, Candidate> promisers) {
        VoteCount all = VoteCount.of(view(), unrecorded, promisers);
        VoteCount eligible = VoteCount.of(view(), unrecorded, ServingCandidates.among(all.voters(), view()));
        boolean isEnough = eligible.voters().size() < all.voters().size()
                && !eligible.allAreEmpty()
                && eligible.lacking(eligible.rule()).isEmpty();
        return isEnough && choose(eligible, all) instanceof ElectionResult.Won won
                ? Optional.of(won)
                : Optional.empty();
    }

    /// Elects with all votes. An accepted loss ends two waits: that for more votes, and after `busyTimeoutMillis` that
    /// for a busy voter with the latest writes.
    ElectionResult amongAll(Map<String, Candidate> promisers) {
        VoteCount all = VoteCount.of(view(), unrecorded, promisers);
        Optional<String> tooFew = all.reasonToWait();
        if (tooFew.isPresent()) {
            return withAcceptedLoss(promisers, all.rootEpoch(), tooFew.get())
                    .orElseGet(() -> new ElectionResult.Lacking(
                            tooFew.get(), electorate.noVoterIsPending() || allDesiredCanPromise()));
        }
        ElectionResult result = choose(all, all);
        return result instanceof ElectionResult.Lacking(String why, boolean isRisk)
                        && isRisk
                        && all.voters().values().stream().anyMatch(Candidate::isBusy)
                ? withAcceptedLoss(promisers, all.rootEpoch(), why).orElse(result)
                : result;
    }

    private ElectionResult choose(VoteCount eligible, VoteCount all) {
        return choice.among(
                view().durability().waitsForQuorum() ? eligible.mostUpToDate() : eligible.ofLineage(), eligible, all);
    }

    private Optional<ElectionResult> withAcceptedLoss(Map<String, Candidate> promisers, long rootEpoch, String risk) {
        boolean isAccepted = DataLossElection.isApproved(view())
                || dueLoss.filter(countdown -> countdown.approves(new LossPolicy(view(), promisers)))
                        .isPresent();
        return isAccepted
                ? Optional.of(
                        new DataLossElection(view(), rootEpoch, choice.preferred(), Electorate.byOrdinal(promisers))
                                .result(risk))
                : Optional.empty();
    }

    /// Whether every pod in the spec is able to vote. Applies only if the list of voters had to be recovered from
    /// the nodes' data. Any voter that is still missing was then scaled away or has lost its disk, so waiting is
    /// pointless.
    private boolean allDesiredCanPromise() {
        return unrecorded.isPresent()
                && view().intent().names().stream()
                        .allMatch(name -> view().fresh(name)
                                .filter(NodeStatus::canPromise)
                                .isPresent());
    }
}
