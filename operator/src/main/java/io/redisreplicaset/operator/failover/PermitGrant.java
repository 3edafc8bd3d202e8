package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Lends a block of epochs to the voters, in which they may elect a master without the operator.
///
/// The grant raises `targetedEpoch` to the end of the block. Every decision, also of an older operator, then allows for
/// a master that the status does not name, and the next election revokes the permit or is a [PermitRenewal].
final class PermitGrant {
    private static final long BLOCK_EPOCHS = 100;
    private static final int MIN_VOTERS = 3;

    private PermitGrant() {}

    /// Returns the record with a permit, if one is due. Call only while no change of voters is requested.
    static Optional<SetRecord> due(ClusterView view) {
        SetRecord record = view.record();
        VoterGroup voters = record.config();
        boolean isDue = view.intent().wantsPermit()
                && view.recordedMasterIsLatest()
                && record.unfinished().isEmpty()
                && voters.size() >= MIN_VOTERS
                && voters.writeQuorum() == voters.majority()
                && committedMaster(view).isPresent();
        return isDue ? Optional.of(withNextBlock(record, view.intent())) : Optional.empty();
    }

    static SetRecord withNextBlock(SetRecord record, SetIntent intent) {
        long limit = record.epoch() + BLOCK_EPOCHS;
        // A leftover `allow-data-loss` annotation must not become valid.
        return record.withPermit(intent.allowDataLoss().equals(OptionalLong.of(limit)) ? limit + 1 : limit);
    }

    /// Sends the open permit to the voters that lack it. The master gets it first: if the status then loses the grant,
    /// that master's word cannot decide an election.
    static List<Action> deliveries(ClusterView view) {
        SetRecord record = view.record();
        if (!record.hasOpenPermit() || !view.intent().wantsPermit()) {
            return List.of();
        }
        return committedMaster(view).stream()
                .flatMap(master -> record.config().voters().stream()
                        .filter(voter -> record.isMaster(voter.name()) || holdsPermit(master, record)))
                .flatMap(voter -> view.observed().disk(voter).stream())
                .filter(node -> !view.wasRefusedLately(node, "PERMIT"))
                .filter(node -> view.fresh(node)
                        .filter(status -> wouldAccept(status, view) && !holdsPermit(status, record))
                        .isPresent())
                .<Action>map(node ->
                        new Action.Permit(node.name(), record.masterEpoch(), record.permitLimit(), view.durability()))
                .toList();
    }

    /// Keeps the voters from holding an election that the operator delays. [#deliveries] ends the suspension.
    static List<Action> suspensions(ClusterView view) {
        return view.observed().nodes().stream()
                .filter(node -> !view.wasRefusedLately(node, "PERMIT"))
                .filter(node -> view.fresh(node)
                        .filter(status -> status.permitLimit() > status.promisedEpoch())
                        .flatMap(status -> status.promise().permit())
                        .filter(permit -> !permit.isSuspended())
                        .isPresent())
                .<Action>map(node -> new Action.SuspendPermit(node.name()))
                .toList();
    }

    /// Returns a note for the status if too few replicas can hold a permit to replace the master.
    static Optional<String> obstacle(ClusterView view) {
        VoterGroup voters = view.record().config();
        if (!view.record().hasOpenPermit()) {
            return obstacleInSpec(view.intent());
        }
        List<String> unable = voters.voters().stream()
                .filter(voter -> !view.record().isMaster(voter.name()))
                .filter(voter -> view.fresh(voter)
                        .filter(status -> !isCompatible(status, view))
                        .isPresent())
                .map(Voter::name)
                .toList();
        return voters.size() - 1 - unable.size() >= voters.majority()
                ? Optional.empty()
                : Optional.of("self-election is unavailable: the durability or release of " + String.join(", ", unable)
                        + " differs from the master's");
    }

    private static Optional<String> obstacleInSpec(SetIntent intent) {
        return intent.wantsPermit() && intent.replicas() < MIN_VOTERS
                ? Optional.of("self-election is unavailable: it needs at least " + MIN_VOTERS + " replicas")
                : Optional.empty();
    }

    private static Optional<NodeStatus> committedMaster(ClusterView view) {
        return view.servingMaster()
                .filter(master -> master.writes().committedEpoch() == master.epoch() && wouldAccept(master, view));
    }

    private static boolean wouldAccept(NodeStatus status, ClusterView view) {
        long epoch = view.record().masterEpoch();
        return isCompatible(status, view)
                && status.promisedEpoch() == epoch
                && status.historyEpoch() == epoch
                && !status.shuttingDown()
                && !status.activity().isOccupied();
    }

    static boolean isCompatible(NodeStatus status, ClusterView view) {
        return status.promise().permit().isPresent() && status.durability().equals(Optional.of(view.durability()));
    }

    private static boolean holdsPermit(NodeStatus status, SetRecord record) {
        return status.promise()
                .permit()
                .filter(held -> held.limit() == record.permitLimit() && !held.isSuspended())
                .isPresent();
    }
}
