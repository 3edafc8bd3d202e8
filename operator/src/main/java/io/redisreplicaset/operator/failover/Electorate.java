package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The data nodes that are asked to vote in one election.
///
/// @param requiredMaster the master, if no other votes can stand in for its own
record Electorate(ClusterView view, List<ObservedNode> nodes, Optional<Voter> requiredMaster) {
    /// @param asksAll whether the data nodes without a vote are asked too
    static Electorate of(ClusterView view, boolean asksAll) {
        Set<String> names = view.record().voters().stream().map(Voter::name).collect(Collectors.toSet());
        return new Electorate(
                view,
                view.observed().nodes().stream()
                        .filter(node -> names.contains(node.name())
                                || (asksAll && view.intent().wants(node.name())))
                        .toList(),
                Optional.empty());
    }

    static List<Candidate> byOrdinal(Map<String, Candidate> promisers) {
        return promisers.values().stream()
                .sorted(Comparator.comparingInt(
                        candidate -> SetIntent.ordinalOf(candidate.voter().name())))
                .toList();
    }

    /// Returns the counted nodes that could vote now, as they would be after their vote, by node id.
    Map<String, Candidate> expected(Predicate<ObservedNode> isCounted) {
        Map<String, Candidate> promisers = new LinkedHashMap<>();
        for (ObservedNode node : nodes) {
            view.fresh(node)
                    .filter(status -> isCounted.test(node) && canPromise(status))
                    .ifPresent(status -> promisers.put(
                            status.nodeId(), Candidate.of(view, node, status).onceFenced(view)));
        }
        return promisers;
    }

    /// Returns the nodes that have promised `epoch` to `coordinator`, by node id.
    Map<String, Candidate> promised(long epoch, String coordinator) {
        Map<String, Candidate> promisers = new LinkedHashMap<>();
        for (ObservedNode node : nodes) {
            node.status()
                    .known()
                    .filter(status -> status.hasPromised(epoch, coordinator))
                    .ifPresent(status -> promisers.put(status.nodeId(), Candidate.of(view, node, status)));
        }
        return promisers;
    }

    /// Whether it is pointless to wait for more votes. True if each voting node is either available already, has
    /// lost its disk, or has been stuck in a command beyond `busyTimeoutMillis`.
    boolean noVoterIsPending() {
        return view.record().voters().stream()
                .allMatch(voter -> view.isGone(voter)
                        || view.fresh(voter)
                                .filter(status ->
                                        canPromise(status) || view.busyNodes().isOverdue(status))
                                .isPresent());
    }

    /// Lists the nodes that are reachable but cannot vote, because of a long command or a disk error. The text is
    /// appended to the message about missing votes.
    String unableToPromise() {
        return nodes.stream()
                .flatMap(node -> view
                        .fresh(node)
                        .filter(status -> !canPromise(status))
                        .map(status -> status.canPromise()
                                ? "; " + node.name() + " cannot vote until its command finishes"
                                : "; the disk of " + node.name() + " cannot store a vote: "
                                        + status.disk().error())
                        .stream())
                .collect(Collectors.joining());
    }

    private boolean canPromise(NodeStatus status) {
        return view.busyNodes().canVote(status);
    }
}
