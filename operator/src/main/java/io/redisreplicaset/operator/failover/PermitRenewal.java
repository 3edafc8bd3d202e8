package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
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
    ///
    /// A renewal raises `targetedEpoch` even if it is aborted. In a blocked set, a flapping voter would then keep
    /// restarting the [LossCountdown] and invalidating the advertised value of `allow-data-loss`.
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
                && !memory.wasBlockedLately(view.now())
                && !DataLossElection.mayBeHeld(view, memory)
                && ableToVote >= record.config().electionQuorum()
                && voters.stream().allMatch(status -> canRenew(status, view));
    }

    private static boolean canRenew(NodeStatus status, ClusterView view) {
        return PermitGrant.isCompatible(status, view) && acceptsPermitWithFence(status);
    }

    private static boolean acceptsPermitWithFence(NodeStatus status) {
        return status.promise()
                .permit()
                .filter(NodeStatus.HeldPermit::isRenewable)
                .isPresent();
    }

    private static boolean renews(Attempt attempt, SetRecord record) {
        return attempt.epoch() < record.permitLimit();
    }

    /// Returns the permit that `FENCE` brings to `node`; empty if the attempt revokes the permit, or if the data node
    /// may be of a release that would reject the command. Its promise counts either way.
    static Optional<Action.NextPermit> permitFor(ObservedNode node, Attempt attempt, ClusterView view) {
        SetRecord record = view.record();
        List<String> voters =
                record.config().voters().stream().map(Voter::nodeId).toList();
        return renews(attempt, record)
                        && node.status()
                                .known()
                                .filter(PermitRenewal::acceptsPermitWithFence)
                                .isPresent()
                ? Optional.of(new Action.NextPermit(record.permitLimit(), view.durability(), voters))
                : Optional.empty();
    }

    /// Returns why the winner of a renewing attempt must not be promoted. The voters may elect its successor at any
    /// time, so it must be a master that they could have elected themselves.
    static Optional<String> obstacle(Attempt attempt, ElectionResult.Won won, ClusterView view, String coordinator) {
        return renews(attempt, view.record())
                ? unmetCondition(attempt, won, view, coordinator)
                        .map(why -> won.target().name() + " cannot become master while self-election goes on: " + why)
                : Optional.empty();
    }

    private static Optional<String> unmetCondition(
            Attempt attempt, ElectionResult.Won won, ClusterView view, String coordinator) {
        SetRecord record = view.record();
        long promises = record.config().voters().stream()
                .flatMap(voter -> view.observed().statusOf(voter).stream())
                .filter(status -> status.hasPromised(attempt.epoch(), coordinator))
                .count();
        if (promises < record.config().electionQuorum()) {
            return Optional.of("it needs " + record.config().electionQuorum() + " votes and has " + promises);
        }
        if (won.votersBefore() != VotersBefore.ARE_ASKED || !won.votersToBe().isSameAs(record.config())) {
            return Optional.of("the voters would change");
        }
        Optional<NodeStatus> winner = view.observed().statusOf(won.target());
        if (winner.filter(status -> PermitGrant.isCompatible(status, view)).isEmpty()) {
            return Optional.of("its durability or release differs from the last master's");
        }
        return winner.filter(status -> status.permitLimit() != record.permitLimit())
                .map(_ -> "it lacks the renewed permit");
    }
}
