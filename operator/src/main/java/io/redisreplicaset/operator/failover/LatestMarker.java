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

/// The newest voter list in any node's data. Each master writes that list into the replication stream as a "marker"
/// when its epoch begins. Used if the status lacks that epoch, because the replica set was re-created on retained PVCs,
/// or its status was lost or restored from a backup.
///
/// @param voters the voters; those that have not answered yet have only a disk id
/// @param rootEpoch the epoch in which this data set began from empty
record LatestMarker(VoterGroup voters, long rootEpoch) {
    static Optional<LatestMarker> unknownTo(ClusterView view) {
        SetRecord record = view.record();
        return view.observed().nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .filter(status -> status.historyEpoch() > record.targetedEpoch())
                .filter(status -> !record.isInitialized() || status.rootEpoch() == record.rootEpoch())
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

    /// Records an unfinished membership change whose previous voters are unknown. This is encoded by storing
    /// `voters` as both the old and the new group.
    static SetRecord withoutPredecessor(SetRecord known, VoterGroup voters) {
        return known.withVoters(voters, Optional.of(voters));
    }

    /// Returns the latest voter list if the set's status does not know which voters preceded it; otherwise empty.
    static Optional<LatestMarker> ofUnknownPredecessor(ClusterView view) {
        return unknownTo(view).or(() -> withoutPredecessor(view.record()));
    }

    /// Returns the recorded voters if the old and new groups are equal. That encodes unknown previous voters, which
    /// may have committed writes that some current voters lack. Empty in a set's first epoch, which has no previous
    /// voters.
    private static Optional<LatestMarker> withoutPredecessor(SetRecord known) {
        boolean isFirst = known.rootEpoch() == known.targetedEpoch();
        return known.unfinished()
                .filter(group -> group.isSameAs(known.config()) && !isFirst)
                .map(group -> new LatestMarker(group, known.rootEpoch()));
    }

    /// Whether an unreachable node may have seen elections that neither the set's status nor any reachable node knows.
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

    /// Returns why the votes are too few for an election, or empty if they suffice. Only intact voters count: those
    /// that provably hold every write that they acknowledged.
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

    /// The number of votes needed when the voter list was recovered from the nodes' data. That list may be
    /// uncommitted, or superseded by one that no reachable node knows. Voters change one at a time, so the quorum
    /// must overlap every write quorum of a group with one voter more or fewer.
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
