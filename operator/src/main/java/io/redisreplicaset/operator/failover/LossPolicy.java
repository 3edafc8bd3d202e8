package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.BusyNodes;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The conditions under which `spec.failover.acceptDataLossAfterSeconds` stands in for the `allow-data-loss`
/// annotation.
/// A user can check that the missing data nodes are down and their data is gone. The operator cannot, so it must rule
/// out a second master and a needless empty start.
///
/// @param promisers the data nodes that have voted, or in a forecast could vote, by node id
record LossPolicy(ClusterView view, Map<String, Candidate> promisers) {

    static final String FIELD = "acceptDataLossAfterSeconds";

    /// Assumes that every data node votes that is able to.
    static LossPolicy forecast(ClusterView view) {
        Electorate everyone = new Electorate(view, view.observed().nodes(), Optional.empty());
        return new LossPolicy(
                view, everyone.expected(node -> memberStatus(view, node).isPresent()));
    }

    private static Optional<NodeStatus> memberStatus(ClusterView view, ObservedNode node) {
        return view.fresh(node)
                .filter(status ->
                        view.intent().wants(node.name()) || view.record().isVoter(status.nodeId()));
    }

    /// Returns the position of a data node that answers, has the set's data, and is not busy beyond the busy timeout.
    static Optional<HistoryPosition> usableData(ClusterView view, ObservedNode node) {
        return memberStatus(view, node)
                .filter(status -> hasOwnData(view, status) && !view.busyNodes().isOverdue(status))
                .map(NodeStatus::position);
    }

    /// Whether every candidate is behind `position`.
    boolean wouldLose(HistoryPosition position) {
        return promisers.values().stream()
                .filter(this::canContinueData)
                .allMatch(candidate -> candidate.position().compareTo(position) < 0);
    }

    /// Returns why the policy may not approve a loss now, or empty if it may.
    Optional<String> refusal() {
        return lackingAuthority()
                .or(this::returningVoter)
                .or(this::dataElsewhere)
                .or(this::laterDataWithoutVote);
    }

    /// Whether a running countdown continues. A voter that crashes during each load would otherwise restart it forever.
    boolean keepsCountdown() {
        return lackingAuthority().or(this::dataElsewhere).isEmpty();
    }

    private Optional<String> lackingAuthority() {
        if (!view.intent().failoverEnabled()) {
            return Optional.of("failover is disabled");
        }
        if (view.record().groups().isEmpty()
                || view.recordIsBehind()
                || view.hasUnrecordedPermit()
                || LatestMarker.ofUnknownPredecessor(view).isPresent()) {
            return Optional.of("the status may not name all voters");
        }
        return possibleRival();
    }

    /// The election dismisses the voters that are missing. They must be too few to commit a write or elect a master.
    private Optional<String> possibleRival() {
        for (VoterGroup group : view.record().groups()) {
            long missing = group.voters().stream().filter(this::isMissing).count();
            if (2 * missing >= group.size() || missing >= group.writeQuorum()) {
                return Optional.of(missing + " of " + group.size() + " voters cannot vote, and may have a master");
            }
        }
        return Optional.empty();
    }

    private boolean isMissing(Voter voter) {
        return !promisers.containsKey(voter.nodeId()) && !view.isGone(voter);
    }

    /// A voter that is about to take part may make the loss unnecessary.
    private Optional<String> returningVoter() {
        BusyNodes busy = view.busyNodes();
        for (Voter voter : view.record().voters()) {
            if (new Reachability(view).isLoading(voter.name())) {
                return Optional.of(voter.name() + " is loading its data");
            }
            if (view.fresh(voter)
                    .filter(status -> busy.isBusy(status) && !busy.isOverdue(status))
                    .isPresent()) {
                return Optional.of(voter.name() + " is within the busy timeout");
            }
        }
        return Optional.empty();
    }

    private Optional<String> dataElsewhere() {
        if (promisers.values().stream().anyMatch(this::canContinueData)) {
            return Optional.empty();
        }
        Stream<String> others = view.observed().nodes().stream()
                .filter(node -> view.fresh(node).map(NodeStatus::hasHistory).orElse(true))
                .map(ObservedNode::name);
        return Stream.concat(
                        view.record().voters().stream().filter(this::isMissing).map(Voter::name), others)
                .findFirst()
                .or(() -> Optional.of("the backup").filter(_ -> VoteCount.backupWasNeverCopied(view)))
                .map(holder -> "no candidate has the set's data, and " + holder + " may hold data");
    }

    private Optional<String> laterDataWithoutVote() {
        return view.observed().nodes().stream()
                .filter(node -> usableData(view, node).filter(this::wouldLose).isPresent())
                .findFirst()
                .map(node -> node.name() + " has the latest data, but cannot vote");
    }

    private boolean canContinueData(Candidate candidate) {
        return !candidate.isBusy() && hasOwnData(view, candidate.status());
    }

    private static boolean hasOwnData(ClusterView view, NodeStatus status) {
        return status.hasHistory() && status.rootEpoch() == view.record().rootEpoch();
    }
}
