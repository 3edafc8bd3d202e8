package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.PeerLinks;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Leaves those voters out of a failover that would keep it from electing a master that takes writes.
///
/// The winner must hold as much as every voter whose promise counts. So a voter that cannot serve can be passed over
/// only if the election has enough promises without it, which [FailoverElection] checks.
final class ServingCandidates {
    private ServingCandidates() {}

    /// Returns the voters, by node id, without the busy ones, and without those that are cut off and ahead of the best
    /// one that reaches a quorum.
    static Map<String, Candidate> among(Map<String, Candidate> voters, ClusterView view) {
        PeerLinks links = new PeerLinks(view);
        Map<String, Candidate> eligible = new LinkedHashMap<>(voters);
        eligible.values().removeIf(Candidate::isBusy);
        Optional<HistoryPosition> best = eligible.values().stream()
                .filter(candidate -> links.reachesQuorum(candidate.voter().name()))
                .map(Candidate::position)
                .max(Comparator.naturalOrder());
        best.ifPresent(position -> eligible.values()
                .removeIf(candidate ->
                        candidate.isCutOff() && candidate.position().compareTo(position) > 0));
        return eligible;
    }
}
