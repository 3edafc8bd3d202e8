package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Re-elects the recorded master with the `wanted` voters. It never accepts a loss.
record VoterChange(ClusterView view, WinnerChoice choice, Voter master, Optional<VoterGroup> wanted) {
    /// The master's vote is enough, because a master that has not restarted holds every committed write. Under a
    /// permit, only the others know whether it has a successor.
    Electorate electorate() {
        if (!view.record().hasOpenPermit()) {
            return new Electorate(
                    view, view.observed().node(master.name()).stream().toList(), Optional.empty());
        }
        return new Electorate(
                view, Electorate.of(view, DataLossElection.isApproved(view)).nodes(), Optional.of(master));
    }

    /// Returns the master as the winner, or the first reason to wait.
    ElectionResult result(Map<String, Candidate> promisers) {
        VoteCount count = VoteCount.of(view, Optional.empty(), promisers);
        Optional<String> tooFew = count.reasonToWait();
        if (tooFew.isPresent()) {
            return new ElectionResult.Lacking(tooFew.get(), electorate().noVoterIsPending());
        }
        boolean isRecovery = isRecoveryGroup(wanted, view.record());
        if (isRecovery && !newVotersHoldAll(count.voters())) {
            return new ElectionResult.Lacking("the new voters have not caught up with the master", false);
        }
        List<Candidate> contenders = count.mostUpToDate().stream()
                .filter(candidate -> candidate.voter().name().equals(master.name()))
                .toList();
        ElectionResult result = choice.among(contenders, count, count);
        return result instanceof ElectionResult.Won won
                ? won.withVoters(
                        wanted.orElse(won.votersToBe()),
                        isRecovery ? VotersBefore.ARE_DISMISSED : VotersBefore.ARE_ASKED)
                : result;
    }

    /// Whether `wanted` recovers from a stuck change of voters. A change is stuck if neither the old nor the new group
    /// has a majority available. A third group, the "recovery group", then replaces both.
    static boolean isRecoveryGroup(Optional<VoterGroup> wanted, SetRecord record) {
        return record.unfinished().isPresent()
                && wanted.filter(group -> record.groups().stream().noneMatch(group::isSameAs))
                        .isPresent();
    }

    /// Whether a majority of the new voting nodes has fully caught up with the master. They must hold every
    /// committed write, because later elections will no longer ask the previous voters.
    private boolean newVotersHoldAll(Map<String, Candidate> promisers) {
        VoterGroup group = wanted.orElseThrow();
        Optional<HistoryPosition> masters =
                promisers.values().stream().map(Candidate::position).max(Comparator.naturalOrder());
        long holders = group.voters().stream()
                .flatMap(voter -> view.fresh(voter).stream())
                .filter(status -> masters.filter(status.position()::equals).isPresent())
                .filter(status -> !status.disk().isAwaited() && status.hasStoredItsEpoch())
                .count();
        return holders >= group.writeQuorum();
    }
}
