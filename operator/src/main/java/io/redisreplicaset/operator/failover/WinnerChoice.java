package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.model.BusyNodes;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Picks the winner of an election that has enough votes, and determines which writes it may lack.
///
/// @param preferred the node that wins a tie
/// @param lastTarget the winner of the last election that had one, if this operator saw it
/// @param mayBeAsync see [ClusterView#mayHaveAsyncWrites]
/// @param hadUnknownMaster see [ClusterView#hadUnknownMaster]
/// @param stopped see [StoppedFollowers]
record WinnerChoice(
        Optional<Voter> preferred,
        Optional<Voter> lastTarget,
        boolean mayBeAsync,
        boolean hadUnknownMaster,
        Set<Voter> stopped) {
    WinnerChoice(ClusterView view, OutageMemory outage, Optional<Voter> preferred) {
        this(
                preferred,
                outage.lastTarget(view.record()),
                view.mayHaveAsyncWrites(),
                view.hadUnknownMaster(),
                outage.followers().stopped());
    }

    /// Returns the winner, or the first reason for which there is none yet.
    ///
    /// @param contenders those of `eligible` that may win
    /// @param eligible the votes that the election rests on
    /// @param all those, and the votes of any nodes that are passed over
    ElectionResult among(List<Candidate> contenders, VoteCount eligible, VoteCount all) {
        if (eligible.ofLineage().isEmpty()) {
            return new ElectionResult.Lacking(
                    "all nodes that voted hold an unrelated data set (different root epoch)", true);
        }
        if (contenders.isEmpty()) {
            return new ElectionResult.Lacking("the master has not voted, or has a successor", false);
        }
        List<Candidate> ranked =
                contenders.stream().sorted(new CandidateOrder(preferred)).toList();
        Candidate first = ranked.getFirst();
        if (!first.isBusy()) {
            return won(first, eligible, all);
        }
        // If the best candidate is stuck in a long command, wait for it until `busyTimeoutMillis`. Then take the next
        // best, which in Async mode may lack the latest writes.
        BusyNodes busy = all.view().busyNodes();
        boolean isOverdue = busy.isOverdue(first.status());
        return ranked.stream()
                .filter(other -> isOverdue && !other.isBusy() && other.status().hasHistory())
                .findFirst()
                .map(other -> won(other, eligible, all))
                .orElseGet(() -> new ElectionResult.Lacking(
                        "waiting for " + first.voter().name() + ", which alone holds the latest writes and "
                                + busy.describe(first.status()).orElseThrow(),
                        isOverdue && eligible.ofLineage().size() > 1));
    }

    private ElectionResult won(Candidate winner, VoteCount eligible, VoteCount all) {
        ClusterView view = all.view();
        // Winning proves that no write of a quorum mode is lost. For an Async write, only the last master can.
        LastWriters writers = new LastWriters(view, all.voters());
        List<Voter> uncovered = mayBeAsync ? writers.notCoveredBy(winner, lastTarget) : List.of();
        boolean mayLackWrites = !uncovered.isEmpty() || (mayBeAsync && writers.mayHaveUnrecordedMaster(winner));
        return new ElectionResult.Won(
                winner.voter(),
                votersToBe(winner, eligible.voters().keySet(), view.record()),
                winner.rootEpoch(view.record()),
                all.unrecorded().isPresent() ? VotersBefore.ARE_UNKNOWN : VotersBefore.ARE_ASKED,
                "is the best of " + eligible.voters().size() + " that voted, with "
                        + winner.position().inWords(),
                writers.lossWithSuccessor()
                        .map(loss -> writers.seemsToLoseNothing(winner, stopped) ? loss.asUnlikely() : loss)
                        .or(() -> mayLackWrites ? possibleLoss(winner, all) : lossInUnknownMode(winner, writers)),
                uncovered.stream()
                        .filter(voter -> !all.voters().containsKey(voter.nodeId()) && !view.isGone(voter))
                        .toList());
    }

    /// An unknown master may have been the last data node to run `Async`. Nothing suggests that, so the election
    /// reports it but does not wait for that master.
    private Optional<PossibleLoss> lossInUnknownMode(Candidate winner, LastWriters writers) {
        ClusterView view = writers.view();
        // The record has the mode of its last target, and whatever that target lacked was reported when it won.
        boolean continuesLastTarget = LatestMarker.unknownTo(view).isEmpty()
                && winner.status().historyEpoch() == view.record().targetedEpoch();
        boolean isPossible = hadUnknownMaster
                && !continuesLastTarget
                && !view.intent().followsSource()
                && !writers.notCoveredBy(winner, lastTarget).isEmpty();
        return isPossible
                ? Optional.of(PossibleLoss.ofUnknownMode(winner.voter().name()))
                : Optional.empty();
    }

    /// Describes what an `Async` winner may lack. A set that follows a source has acknowledged no writes itself.
    private static Optional<PossibleLoss> possibleLoss(Candidate winner, VoteCount all) {
        VoteCount notAhead = all.only(voter -> voter.position().compareTo(winner.position()) <= 0);
        String name = winner.voter().name();
        Optional<String> lacking = notAhead.lacking(notAhead.rule().asInQuorumMode());
        if (lacking.isPresent()) {
            String how = winner.status().hasHistory()
                    ? name + " may lack writes that a majority had; to rule that out, " + lacking.get()
                    : "no voter has kept any data, so " + name + " starts empty";
            return Optional.of(new PossibleLoss(how, true));
        }
        return all.view().intent().followsSource() ? Optional.empty() : Optional.of(PossibleLoss.ofLastWrites(name));
    }

    /// Chooses which nodes have voting rights under the new master. If a change of that list is unfinished, the
    /// result must be either the old list or the new one. The new list is preferred if a majority of it is
    /// available.
    private static VoterGroup votersToBe(Candidate winner, Set<String> promised, SetRecord record) {
        String id = winner.voter().nodeId();
        Optional<VoterGroup> newer = record.unfinished().filter(group -> group.contains(id));
        boolean newerCanCommit = newer.filter(group ->
                        group.nodeIds().stream().filter(promised::contains).count() >= group.writeQuorum())
                .isPresent();
        if (newer.isPresent() && (newerCanCommit || !record.config().contains(id))) {
            return newer.get();
        }
        return record.config();
    }
}
