package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// An oracle for whether ideal coordinators could recover the set. Unlike a real coordinator, it inspects all processes
/// at once.
final class RecoveryOracle {
    private final Sim sim;
    private final SetRecord record;
    private final Map<String, MembershipStatus> byDisk = new HashMap<>();

    RecoveryOracle(Sim sim) {
        this.sim = sim;
        this.record = sim.store().record();
        for (Pod pod : sim.cluster().pods()) {
            pod.process().ifPresent(process -> {
                MembershipStatus status = process.membership().status(process.now());
                byDisk.put(status.nodeId(), status);
            });
        }
    }

    /// The number of desired data nodes that are unavailable or are not yet intact voters.
    long failedNodes() {
        return sim.intent().names().stream()
                .filter(name -> sim.cluster()
                        .process(name)
                        .filter(process -> !process.pod().isFrozen()
                                && !process.mainThread().isOccupied())
                        .map(process -> byDisk.get(process.membership().nodeId()))
                        .filter(status -> status.intact() && record.config().contains(status.nodeId()))
                        .isEmpty())
                .count();
    }

    /// The number of node failures with which writes and elections still succeed.
    int toleratedFailures() {
        if (!record.isInitialized()) {
            return 0;
        }
        int toleratedFailures = Integer.MAX_VALUE;
        for (VoterGroup group : record.groups()) {
            int forWrites = group.size() - group.writeQuorum();
            int forElections = group.writeQuorum() - 1;
            toleratedFailures = Math.min(toleratedFailures, Math.min(forWrites, forElections));
        }
        return sim.settings().holdsReplies() ? toleratedFailures : (sim.intent().replicas() - 1) / 2;
    }

    /// Whether a master is serving or an election could be won now. If so, the set must recover by itself.
    boolean isRecoverable() {
        if (!record.isInitialized()) {
            return canBegin();
        }
        if (byDisk.values().stream().anyMatch(this::isForeign)) {
            return false;
        }
        if (hasUnbrokenMaster()
                || masterOfUnusedPermitIsIntact()
                || latestMasterRestartedIntact()
                || allDisksOfACacheAreGone()
                || aVoterHasNoPod()) {
            return true;
        }
        boolean anyHistory = record.groups().stream()
                .flatMap(group -> group.voters().stream())
                .map(voter -> byDisk.get(voter.nodeId()))
                .anyMatch(status -> status != null && status.rootEpoch() > 0);
        return anyHistory && record.groups().stream().allMatch(this::canElect) && !inheritedDataIsLost();
    }

    /// Whether no voter has the data with which the master of new voters was chosen. Only `Async` continues then.
    private boolean inheritedDataIsLost() {
        return waitsForQuorum()
                && record.unreplicated()
                        .inherited()
                        .filter(inherited -> byDisk.values().stream()
                                .filter(status -> record.isVoter(status.nodeId()))
                                .map(status -> new HistoryPosition(status.historyEpoch(), status.offset()))
                                .allMatch(position -> position.compareTo(inherited) < 0))
                        .isPresent();
    }

    private boolean waitsForQuorum() {
        return record.durability().orElse(sim.intent().durability()).waitsForQuorum();
    }

    /// Whether bootstrap is possible: no node holds data, or all voters of the latest marker are running and intact.
    private boolean canBegin() {
        Set<Long> roots = byDisk.values().stream()
                .map(MembershipStatus::rootEpoch)
                .filter(root -> root > 0)
                .collect(Collectors.toSet());
        return byDisk.values().stream()
                .max(Comparator.comparingLong(MembershipStatus::historyEpoch))
                .filter(latest -> latest.historyEpoch() > 0)
                .map(latest -> roots.size() == 1
                        && latest.voters().stream()
                                .allMatch(id ->
                                        byDisk.containsKey(id) && byDisk.get(id).intact()))
                .orElseGet(() -> sim.intent().disks() != StorageKind.INHERITED_VOLUMES
                        && !hasForgottenMaster()
                        && record.attempt().flatMap(Attempt::target).isEmpty()
                        && byDisk.values().stream().allMatch(status -> status.promisedEpoch() <= record.epoch()));
    }

    private boolean hasForgottenMaster() {
        return record.targetedEpoch() == 0
                && !sim.intent().isCache()
                && !sim.cluster().view().masterEndpoint().orElse("").isEmpty();
    }

    /// A promise beyond the record shows a forgotten election, which may have chosen a later master.
    private boolean latestMasterRestartedIntact() {
        return byDisk.values().stream().allMatch(status -> status.promisedEpoch() <= record.epoch())
                && record.voters().stream().allMatch(this::isAccountedFor)
                && record.master()
                        .filter(master -> master.epoch() == record.targetedEpoch())
                        .map(master -> byDisk.get(master.node().nodeId()))
                        .filter(status -> status.intact() && status.historyEpoch() == record.targetedEpoch())
                        .isPresent();
    }

    /// Under a permit, the master's data suffices if an election quorum of promises shows that it has no successor.
    private boolean masterOfUnusedPermitIsIntact() {
        long epoch = record.masterEpoch();
        long witnesses = byDisk.values().stream()
                .filter(status -> record.isVoter(status.nodeId()) && status.promisedEpoch() == epoch)
                .count();
        return record.hasOpenPermit()
                && witnesses >= record.config().electionQuorum()
                && byDisk.values().stream()
                        .allMatch(status -> status.historyEpoch() <= epoch && status.promisedEpoch() <= record.epoch())
                && record.master()
                        .map(master -> byDisk.get(master.node().nodeId()))
                        .filter(status -> status.intact() && status.historyEpoch() == epoch)
                        .isPresent();
    }

    /// The coordinator may not give up before it has started every voter that it can name.
    private boolean aVoterHasNoPod() {
        return record.voters().stream()
                .anyMatch(voter ->
                        voter.isNamed() && sim.cluster().pod(voter.name()).isEmpty());
    }

    private boolean allDisksOfACacheAreGone() {
        return sim.intent().isCache()
                && sim.cluster().pods().stream()
                        .noneMatch(pod -> record.isVoter(pod.disk().nodeId()));
    }

    private boolean canElect(VoterGroup group) {
        List<MembershipStatus> there = group.voters().stream()
                .flatMap(voter -> Optional.ofNullable(byDisk.get(voter.nodeId())).stream())
                .toList();
        long intact = there.stream().filter(MembershipStatus::intact).count();
        boolean hasUnknownPredecessor =
                record.unfinished().filter(record.config()::isSameAs).isPresent()
                        && record.rootEpoch() != record.targetedEpoch();
        if (waitsForQuorum()) {
            return intact >= group.electionQuorum()
                    && (!hasUnknownPredecessor || meetsNeighbours(intact, group.size()));
        }
        int needed = group.size() <= 2 && !hasUnknownPredecessor ? 1 : group.majority();
        return intact >= needed || (!there.isEmpty() && group.voters().stream().allMatch(this::isAccountedFor));
    }

    /// After a lost record, the votes must also meet every write quorum of an unknown group with one voter more or
    /// fewer. They do if the voters of either group that are left over are too few for such a quorum.
    private boolean meetsNeighbours(long votes, int size) {
        return votes == size
                || (size + 1 - votes < sim.intent().writeQuorumOf(size + 1)
                        && size - votes < sim.intent().writeQuorumOf(size - 1));
    }

    /// Whether the voter is running, or a node with another disk runs under its name.
    private boolean isAccountedFor(Voter voter) {
        return byDisk.containsKey(voter.nodeId())
                || sim.cluster().process(voter.name()).isPresent();
    }

    /// Whether the node holds data of another lineage, which only the user may discard.
    private boolean isForeign(MembershipStatus status) {
        return status.rootEpoch() > 0 && status.rootEpoch() != record.rootEpoch();
    }

    private boolean hasUnbrokenMaster() {
        long latest = record.targetedEpoch();
        return byDisk.values().stream()
                .filter(status -> latest > 0 && status.epoch() == latest)
                .filter(status -> status.role() == Role.MASTER || status.role() == Role.FENCED)
                .anyMatch(status -> record.isVoter(status.nodeId()));
    }
}
