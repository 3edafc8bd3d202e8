package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.List;
import java.util.Optional;

/// Keeps self-election in force during an election of the operator that changes neither the voters nor the durability.
///
/// The attempt reserves the next block of epochs together with its own, and each `FENCE` brings the permit for that
/// block. Wherever the attempt stops, the voters can go on without the operator.
final class PermitRenewal {
    private PermitRenewal() {}

    /// Whether an election among the recorded voters that begins now can renew the permit.
    static boolean isPossible(ClusterView view, CoordinatorState memory) {
        SetRecord record = view.record();
        List<NodeStatus> voters = record.config().voters().stream()
                .flatMap(voter -> view.fresh(voter).stream())
                .toList();
        long ableToVote = voters.stream()
                .filter(status -> status.intact() && status.canPromise())
                .count();
        return record.hasOpenPermit()
                && view.intent().wantsPermit()
                && !view.recordIsBehind()
                && !view.hasUnrecordedPermit()
                && !DataLossElection.mayBeHeld(view, memory)
                && ableToVote >= record.config().electionQuorum()
                && voters.stream().allMatch(status -> canRenew(status, view));
    }

    private static boolean canRenew(NodeStatus status, ClusterView view) {
        return PermitGrant.isCompatible(status, view)
                && status.promise()
                        .permit()
                        .filter(NodeStatus.HeldPermit::isRenewable)
                        .isPresent();
    }

    /// Returns the permit that the attempt's `FENCE` brings; empty if the attempt revokes the permit.
    static Optional<Action.NextPermit> of(Attempt attempt, ClusterView view) {
        SetRecord record = view.record();
        List<String> voters =
                record.config().voters().stream().map(Voter::nodeId).toList();
        return attempt.epoch() < record.permitLimit()
                ? Optional.of(new Action.NextPermit(record.permitLimit(), view.durability(), voters))
                : Optional.empty();
    }

    /// Returns why the winner of a renewing attempt must not be promoted. The voters may elect its successor at any
    /// time, so it must be a master that they could have elected themselves.
    static Optional<String> obstacle(Attempt attempt, ElectionResult.Won won, ClusterView view, String coordinator) {
        SetRecord record = view.record();
        long promises = record.config().voters().stream()
                .flatMap(voter -> view.observed().statusOf(voter).stream())
                .filter(status -> status.hasPromised(attempt.epoch(), coordinator))
                .count();
        boolean keepsTerms = promises >= record.config().electionQuorum()
                && won.votersBefore() == VotersBefore.ARE_ASKED
                && won.votersToBe().isSameAs(record.config())
                && view.observed()
                        .statusOf(won.target())
                        .filter(status ->
                                PermitGrant.isCompatible(status, view) && status.permitLimit() == record.permitLimit())
                        .isPresent();
        return of(attempt, view).isEmpty() || keepsTerms
                ? Optional.empty()
                : Optional.of(won.target().name() + " cannot become master while self-election goes on");
    }
}
