package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// The newest list of voting nodes found in any node's data. Each new master writes this list into the replication
/// stream, in an entry called a "marker".
///
/// The operator uses it when the status is behind the nodes. That happens if the replica set was re-created on retained
/// PVCs, or its status was lost or restored from a backup.
///
/// @param voters the voting nodes; one that has not answered yet is known only by its disk id
/// @param rootEpoch the epoch in which this data set was first created
record LatestMarker(VoterGroup voters, long rootEpoch) {
    static Optional<LatestMarker> unknownTo(ClusterView view) {
        return view.observed().nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .filter(view::hasUnrecordedMarker)
                .max(Comparator.comparingLong(NodeStatus::historyEpoch))
                .map(status -> status.history().marker())
                .filter(marker -> !marker.voters().isEmpty())
                .map(marker -> new LatestMarker(
                        new VoterGroup(
                                marker.voters().stream()
                                        .map(view.observed()::voterOf)
                                        .toList(),
                                marker.writeQuorum()),
                        marker.rootEpoch()));
    }

    /// Returns the failover state for a change to the voting nodes `voters`, when the previous ones are unknown. To
    /// mark them as unknown, it stores `voters` as both the old and the new list.
    static SetRecord withoutPredecessor(SetRecord known, VoterGroup voters) {
        return known.withVoters(voters, Optional.of(voters));
    }

    /// Returns the newest list of voting nodes, but only if the list before it is unknown, as after the status was
    /// lost. Empty in the normal case.
    static Optional<LatestMarker> ofUnknownPredecessor(ClusterView view) {
        return unknownTo(view).or(() -> withoutPredecessor(view.record()));
    }

    /// Returns the current voting nodes if the previous ones are unknown. Those may have committed writes that some
    /// current ones lack.
    private static Optional<LatestMarker> withoutPredecessor(SetRecord known) {
        return known.unfinished()
                .filter(_ -> known.hasUnknownPredecessor())
                .map(group -> new LatestMarker(group, known.rootEpoch()));
    }

    /// Whether there may have been elections that the operator cannot find out about. True if the replica set's
    /// status is missing or outdated, and some node is unreachable.
    static boolean mayHaveUnknownEpochs(ClusterView view) {
        Optional<LatestMarker> unrecorded = unknownTo(view);
        boolean recordKnows = unrecorded.isEmpty() && !view.record().groups().isEmpty() && !view.recordIsBehind();
        boolean allAnswer =
                view.intent().names().stream().allMatch(name -> view.fresh(name).isPresent())
                        && unrecorded.stream()
                                .flatMap(marker -> marker.voters().voters().stream())
                                .allMatch(voter -> view.fresh(voter).isPresent());
        return !recordKnows && !allAnswer;
    }

    /// Returns why there are too few votes to elect a master, or empty if there are enough. `promisedIntact` holds
    /// the votes that count: those of nodes that can prove that they have lost no acknowledged write.
    Optional<String> lacking(Set<String> promisedIntact, SetIntent intent) {
        int needed = promisesNeeded(intent);
        long have = voters.nodeIds().stream().filter(promisedIntact::contains).count();
        String fewer = intent.replicas() < voters.size()
                ? "; the data comes from a set of " + voters.size() + " nodes: set replicas: " + voters.size()
                        + " so that all of them can vote"
                : "";
        return have >= needed
                ? Optional.empty()
                : Optional.of(
                        needed + " intact of " + voters.size() + " voters are needed, " + have + " available" + fewer);
    }

    /// Returns how many votes an election needs if the list of voting nodes was recovered from their data. That
    /// list may never have taken effect, or may have been replaced since. Lists change by one node at a time. So
    /// the votes must overlap every majority of a list with one node more or fewer.
    private int promisesNeeded(SetIntent intent) {
        int size = voters.size();
        int needed = IntStream.of(size - 1, size + 1)
                .filter(neighbour -> neighbour > 0)
                .map(neighbour -> Math.max(size, neighbour) - intent.writeQuorumOf(neighbour) + 1)
                .max()
                .orElse(1);
        return Math.clamp(needed, voters.electionQuorum(), size);
    }
}
