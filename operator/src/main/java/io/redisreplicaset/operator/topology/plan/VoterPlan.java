package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Plans the next change to which data nodes vote in elections. It changes one voter at a time if possible, and only if
/// a quorum can acknowledge the change now.
///
/// - A new node becomes a voter once it is synced, which includes having caught up with the master.
/// - A scaled-down node is removed from the voters.
/// - A node that lost its disk returns with a new ID, which replaces the old one once the node is synced. This is a
///   single change, so the majority that a master must reach never shrinks.
final class VoterPlan {
    private VoterPlan() {}

    static Optional<EpochChangeRequest> nextChange(ClusterView view) {
        if (view.record().unfinished().isPresent() || awaitsSourceSync(view)) {
            return Optional.empty();
        }
        return Stream.of(
                        replacement(view),
                        addition(view),
                        removal(view),
                        otherQuorum(view),
                        allAtOnce(view, view.record().config()))
                .flatMap(Optional::stream)
                .filter(nextChange -> canBeCommitted(view, nextChange.group()))
                .findFirst()
                .map(nextChange -> nextChange);
    }

    /// A new epoch reopens the master's link to its source, which would abort a full sync. So a change waits for that
    /// sync, unless a voter is missing.
    private static boolean awaitsSourceSync(ClusterView view) {
        VoterGroup config = view.record().config();
        return view.servingMaster()
                        .filter(master -> master.source().link() == SourceReport.Link.SYNC)
                        .isPresent()
                && view.holders(config) == config.size();
    }

    static boolean canBeCommitted(ClusterView view, VoterGroup group) {
        return view.holders(group) >= group.writeQuorum();
    }

    private static Optional<EpochChangeRequest.ChangeVoters> replacement(ClusterView view) {
        VoterGroup config = view.record().config();
        for (Voter voter : config.voters()) {
            Optional<Voter> successor = view.isGone(voter) ? syncedLearner(view, voter.name()) : Optional.empty();
            if (successor.isPresent()) {
                List<Voter> voters = new ArrayList<>(config.voters());
                voters.set(voters.indexOf(voter), successor.get());
                return Optional.of(new EpochChangeRequest.ChangeVoters(
                        view.intent().groupOf(voters), voter.name() + " came back on another disk and is synced"));
            }
        }
        return Optional.empty();
    }

    /// Applies all pending changes to the voting nodes in one step. Needed when so many voters are lost that no
    /// single change could reach a quorum. This is safe because, until the change commits, an election needs a
    /// quorum of both the old and the new voters.
    private static Optional<EpochChangeRequest.ChangeVoters> allAtOnce(ClusterView view, VoterGroup group) {
        List<Voter> voters = new ArrayList<>();
        for (Voter voter : group.voters()) {
            if (!isScaledAway(view, voter) || view.record().isMaster(voter.name())) {
                voters.add(presentDisk(view, voter));
            }
        }
        view.wantedNodes().stream()
                .filter(node -> group.named(node.name()).isEmpty())
                .filter(node -> !RollingUpdate.nextReplica(view).equals(Optional.of(node)))
                .flatMap(node -> syncedLearner(view, node.name()).stream())
                .forEach(voters::add);
        boolean holdsMaster = voters.stream().anyMatch(voter -> view.record().isMaster(voter.name()));
        VoterGroup next = holdsMaster ? view.intent().groupOf(voters) : group;
        return next.isSameAs(group)
                ? Optional.empty()
                : Optional.of(new EpochChangeRequest.ChangeVoters(
                        next, "several disks were lost, or nodes scaled away, at once"));
    }

    /// If this voting node lost its disk and has resynced onto a new one, returns it with its new node ID.
    /// Otherwise returns it unchanged.
    private static Voter presentDisk(ClusterView view, Voter voter) {
        return view.isGone(voter) ? syncedLearner(view, voter.name()).orElse(voter) : voter;
    }

    /// Proposes a group of voting nodes that can reach a write quorum now. Used when neither the current group nor
    /// the `pending` one can.
    static Optional<EpochChangeRequest> fallback(ClusterView view, VoterGroup pending) {
        return allAtOnce(view, pending)
                .filter(nextChange -> view.record().groups().stream().noneMatch(nextChange.group()::isSameAs))
                .filter(nextChange -> canBeCommitted(view, nextChange.group()))
                .map(nextChange -> nextChange);
    }

    private static Optional<EpochChangeRequest.ChangeVoters> addition(ClusterView view) {
        VoterGroup config = view.record().config();
        return view.wantedNodes().stream()
                .filter(node -> config.named(node.name()).isEmpty())
                // Do not give a vote yet to the replica that the rolling update is about to replace. All other replicas
                // need one now, because the update waits until they are voters.
                .filter(node -> !RollingUpdate.nextReplica(view).equals(Optional.of(node)))
                .flatMap(node -> syncedLearner(view, node.name()).stream())
                .findFirst()
                .map(learner -> {
                    List<Voter> voters = new ArrayList<>(config.voters());
                    voters.add(learner);
                    return new EpochChangeRequest.ChangeVoters(
                            view.intent().groupOf(voters), learner.name() + " is synced");
                });
    }

    private static Optional<EpochChangeRequest.ChangeVoters> removal(ClusterView view) {
        return view.record().config().voters().stream()
                .filter(voter -> isScaledAway(view, voter))
                .filter(voter -> !view.record().isMaster(voter.name()))
                .max(Comparator.comparing((Voter voter) -> !voter.isNamed())
                        .thenComparingInt(voter -> voter.isNamed() ? SetIntent.ordinalOf(voter.name()) : 0))
                .map(voter -> without(
                        view,
                        voter,
                        voter.isNamed() ? voter.name() + " is scaled away" : "no node has disk " + voter.nodeId()));
    }

    /// Whether a scale-down has removed this voting node. If its name is unknown, that is certain only once all
    /// desired nodes have responded, because it could be any of them.
    private static boolean isScaledAway(ClusterView view, Voter voter) {
        return voter.isNamed()
                ? !view.intent().wants(voter.name()) && !view.intent().wantsOnlyMismatched()
                : view.intent().names().stream()
                        .allMatch(name -> view.fresh(name).isPresent());
    }

    static EpochChangeRequest.ChangeVoters without(ClusterView view, Voter leaving, String reason) {
        List<Voter> voters = view.record().config().voters().stream()
                .filter(voter -> !voter.equals(leaving))
                .toList();
        return new EpochChangeRequest.ChangeVoters(view.intent().groupOf(voters), reason);
    }

    private static Optional<EpochChangeRequest.ChangeVoters> otherQuorum(ClusterView view) {
        VoterGroup config = view.record().config();
        int wanted = view.intent().writeQuorumOf(config.size());
        return wanted == config.writeQuorum()
                ? Optional.empty()
                : Optional.of(new EpochChangeRequest.ChangeVoters(
                        view.intent().groupOf(config.voters()),
                        "the write quorum changes from " + config.writeQuorum() + " to " + wanted));
    }

    /// A learner must first save its copy, unless a voter is missing: a slow disk must not keep the set from its quorum
    /// or from its next failover.
    private static Optional<Voter> syncedLearner(ClusterView view, String name) {
        VoterGroup config = view.record().config();
        return view.fresh(name)
                .filter(view::isSynced)
                .filter(NodeStatus::intact)
                .filter(status -> !status.awaitsSave() || view.holders(config) < config.size())
                .map(status -> new Voter(status.nodeId(), name));
    }
}
