package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tracks which voting nodes have lost their disks for good, in a replica set that is used as a cache. A disk is lost
/// if:
///
/// - the node now reports a different disk id, or
/// - the disk was an emptyDir, and its pod is gone.
///
/// A container restart or a network partition does not lose a disk.
final class LostDisks {
    private LostDisks() {}

    /// Returns the ids of the disks that are permanently lost.
    ///
    /// @param before the previous result; needed because a replacement pod cannot report its new disk while it is
    ///     Pending
    static Set<String> of(ClusterView view, Set<String> before) {
        return view.intent().isCache()
                ? voters(view)
                        .filter(voter -> view.observed().disk(voter).isEmpty())
                        .filter(voter ->
                                before.contains(voter.nodeId()) || view.isGone(voter) || hadNoNode(view, voter))
                        .map(Voter::nodeId)
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }

    static boolean areAll(ClusterView view, Set<String> lost) {
        return !view.record().groups().isEmpty()
                && voters(view).map(Voter::nodeId).allMatch(lost::contains);
    }

    private static boolean hadNoNode(ClusterView view, Voter voter) {
        return view.intent().disks() == StorageKind.EMPTY_DIR
                && voter.isNamed()
                && view.observed().node(voter.name()).isEmpty();
    }

    private static Stream<Voter> voters(ClusterView view) {
        return view.record().voters().stream();
    }
}
