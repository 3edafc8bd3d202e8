package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides whether enough nodes have voted to elect one of them safely. Has no side effects.
///
/// A node is "intact" if it can prove that it holds every write that it acknowledged. Each group of `N` voting nodes
/// needs:
///
/// - In the quorum modes, votes from `N - W + 1` intact nodes. Every committed write is on `W` nodes, so at least one
///   of those that voted holds it.
/// - In Async mode, votes from a majority, all intact, or from one intact node if `N` is 1 or 2. It is also enough that
///   every node has voted or lost its disk, since no other node can then hold more.
/// - Alternatively, in any mode, the vote of the latest master, if it is intact: see [LastWriters]. It holds every
///   committed write, and accepts no more after voting.
///
/// New voters have acknowledged none of the data that their first master inherited. In the quorum modes, one of the
/// nodes that voted must therefore hold it.
///
/// @param promisedIntact the ids of the intact nodes that voted
/// @param promised the ids of all nodes that voted
/// @param gone the ids of the voting nodes whose disks no longer exist
/// @param latestMasterPromised whether the last case above applies
/// @param missingInherited the inherited data, if none of the nodes that voted holds it
record ElectionRule(
        Durability durability,
        Set<String> promisedIntact,
        Set<String> promised,
        Set<String> gone,
        boolean latestMasterPromised,
        Optional<HistoryPosition> missingInherited) {
    private static final int FEW_VOTERS = 2;

    ElectionRule {
        promisedIntact = Set.copyOf(promisedIntact);
        promised = Set.copyOf(promised);
        gone = Set.copyOf(gone);
    }

    /// Returns why there are too few votes, or empty if there are enough. While the list of voting nodes is
    /// changing, `groups` holds the old and the new list, and each needs a quorum.
    Optional<String> lacking(List<VoterGroup> groups) {
        if (latestMasterPromised) {
            return Optional.empty();
        }
        return groups.stream()
                .flatMap(group -> lackingIn(group).stream())
                .findFirst()
                .or(() -> missingInherited
                        .filter(_ -> durability.waitsForQuorum())
                        .map(position -> "a voter is needed that has " + position.inWords()
                                + ", which the last master had yet to replicate"));
    }

    private Optional<String> lackingIn(VoterGroup group) {
        int needed = needed(group);
        long have = group.nodeIds().stream().filter(promisedIntact::contains).count();
        boolean isEnough = have >= needed || (durability == Durability.ASYNC && allAreAccountedFor(group));
        return isEnough
                ? Optional.empty()
                : Optional.of(needed + " intact of " + group.size() + " voters are needed, " + have + " available");
    }

    ElectionRule asInQuorumMode() {
        return new ElectionRule(
                Durability.QUORUM, promisedIntact, promised, gone, latestMasterPromised, missingInherited);
    }

    int needed(VoterGroup group) {
        return switch (durability) {
            case QUORUM, QUORUM_FSYNC -> group.electionQuorum();
            case ASYNC -> group.size() <= FEW_VOTERS ? 1 : group.majority();
        };
    }

    /// Whether no vote is outstanding: each node in the group has either voted or lost its disk. At least one must
    /// have voted.
    boolean allAreAccountedFor(VoterGroup group) {
        return group.nodeIds().stream().allMatch(id -> promised.contains(id) || gone.contains(id))
                && group.nodeIds().stream().anyMatch(promised::contains);
    }
}
