package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The quorum rule: whether enough voters have promised to elect a master from among them. Pure.
///
/// Each voter group needs:
///
/// - In the quorum modes, `N - W + 1` intact voters. They overlap every write quorum, so one of them holds each
///   committed write.
/// - In Async mode, a majority of intact voters, or just one in a group of one or two. It is also enough that all
///   voters are accounted for, intact or not, since no other node can then hold more.
/// - Alternatively, in any mode, the promise of the latest master, if it has not restarted or lost data. It holds every
///   committed write, and its promise ends its epoch.
///
/// @param promisedIntact the ids of the intact voters that promised
/// @param promised the ids of all voters that promised
/// @param gone the ids of the voters whose disks no longer exist
/// @param latestMasterPromised whether the last case above applies
record ElectionRule(
        Durability durability,
        Set<String> promisedIntact,
        Set<String> promised,
        Set<String> gone,
        boolean latestMasterPromised) {
    private static final int FEW_VOTERS = 2;

    ElectionRule {
        promisedIntact = Set.copyOf(promisedIntact);
        promised = Set.copyOf(promised);
        gone = Set.copyOf(gone);
    }

    /// Returns why a voter group lacks a quorum, or empty if every group has one.
    Optional<String> lacking(List<VoterGroup> groups) {
        if (latestMasterPromised) {
            return Optional.empty();
        }
        return groups.stream().flatMap(group -> lackingIn(group).stream()).findFirst();
    }

    private Optional<String> lackingIn(VoterGroup group) {
        int needed = needed(group);
        long have = group.nodeIds().stream().filter(promisedIntact::contains).count();
        boolean isEnough = have >= needed || (durability == Durability.ASYNC && allAreAccountedFor(group));
        return isEnough
                ? Optional.empty()
                : Optional.of(needed + " intact of " + group.size() + " voters are needed, " + have + " available");
    }

    int needed(VoterGroup group) {
        return switch (durability) {
            case QUORUM, QUORUM_FSYNC -> group.electionQuorum();
            case ASYNC -> group.size() <= FEW_VOTERS ? 1 : group.majority();
        };
    }

    /// Whether every voter has either voted or lost its disk, and at least one has voted.
    boolean allAreAccountedFor(VoterGroup group) {
        return group.nodeIds().stream().allMatch(id -> promised.contains(id) || gone.contains(id))
                && group.nodeIds().stream().anyMatch(promised::contains);
    }
}
