package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A replica set's persistent failover state, stored in the resource's status or a local file. It is only replaced as a
/// whole, by compare-and-swap. An epoch is an election number, like a Raft term.
///
/// @param version the store's version, for compare-and-swap
/// @param epoch the highest epoch in which an election was started
/// @param targetedEpoch the highest epoch in which a node was chosen for promotion; no later epoch has had a master
/// @param rootEpoch the epoch in which the data set began; 0 before bootstrap
/// @param config the voting nodes, as last confirmed by a quorum
/// @param unfinished a new list of voting nodes that a master may have received, but that is not confirmed yet. Until
///     it is, an election needs a quorum in both lists
/// @param updatingTo the target revision of the rolling update in progress
/// @param durability the last master's durability mode. If a node chosen later uses a quorum mode, that mode is stored
///     instead, because the node may have been promoted unnoticed
public record SetRecord(
        String version,
        long epoch,
        long targetedEpoch,
        long rootEpoch,
        VoterGroup config,
        Optional<VoterGroup> unfinished,
        Optional<MasterRecord> master,
        Optional<Attempt> attempt,
        int failovers,
        Optional<LastFailover> lastFailover,
        Optional<String> updatingTo,
        Optional<DataLoss> lastDataLoss,
        Optional<Durability> durability) {
    /// The most that the epoch (election number) may increase in one step. Data nodes enforce the same limit.
    private static final long MAX_EPOCH_STEP = 1_000_000_000;

    /// Returns the empty record of a new replica set.
    public static SetRecord initial(String version) {
        return new SetRecord(
                version,
                0,
                0,
                0,
                VoterGroup.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// Whether `laterEpoch` is at most `MAX_EPOCH_STEP` above the current epoch (election number). Data nodes would
    /// reject an election with a larger jump.
    public boolean canBeFollowedBy(long laterEpoch) {
        return laterEpoch - epoch <= MAX_EPOCH_STEP;
    }

    public boolean isInitialized() {
        return rootEpoch > 0;
    }

    /// Returns the current group of voting nodes and, while membership is changing, also the new group. An election
    /// needs a quorum in each.
    public List<VoterGroup> groups() {
        List<VoterGroup> groups = new ArrayList<>(2);
        if (!config.isEmpty()) {
            groups.add(config);
        }
        unfinished.ifPresent(groups::add);
        return groups;
    }

    /// Returns the voters of all [#groups].
    public List<Voter> voters() {
        return unfinished
                .map(group -> Stream.concat(config.voters().stream(), group.voters().stream())
                        .distinct()
                        .toList())
                .orElse(config.voters());
    }

    public boolean isVoter(String nodeId) {
        return config.contains(nodeId)
                || unfinished.filter(group -> group.contains(nodeId)).isPresent();
    }

    /// See [DataLoss#replicatedLossEpoch].
    public long replicatedLossEpoch() {
        return lastDataLoss.map(DataLoss::replicatedLossEpoch).orElse(0L);
    }

    public boolean isMaster(String name) {
        return master.filter(known -> known.node().name().equals(name)).isPresent();
    }

    public SetRecord withVersion(String newVersion) {
        return new SetRecord(
                newVersion,
                epoch,
                targetedEpoch,
                rootEpoch,
                config,
                unfinished,
                master,
                attempt,
                failovers,
                lastFailover,
                updatingTo,
                lastDataLoss,
                durability);
    }

    public SetRecord withAttempt(Optional<Attempt> newAttempt) {
        long reserved = newAttempt.map(Attempt::epoch).orElse(0L);
        return new SetRecord(
                version,
                Math.max(epoch, reserved),
                targetedEpoch,
                rootEpoch,
                config,
                unfinished,
                master,
                newAttempt,
                failovers,
                lastFailover,
                updatingTo,
                lastDataLoss,
                durability);
    }

    public SetRecord withVoters(VoterGroup newConfig, Optional<VoterGroup> newUnfinished) {
        return new SetRecord(
                version,
                epoch,
                targetedEpoch,
                rootEpoch,
                newConfig,
                newUnfinished,
                master,
                attempt,
                failovers,
                lastFailover,
                updatingTo,
                lastDataLoss,
                durability);
    }

    /// Returns a copy that records which node was chosen as the next master. The caller must store the copy before
    /// promoting that node.
    public SetRecord withTarget(Attempt promoting, long newRootEpoch) {
        return new SetRecord(
                version,
                epoch,
                promoting.epoch(),
                newRootEpoch,
                config,
                unfinished,
                master,
                Optional.of(promoting),
                failovers,
                lastFailover,
                updatingTo,
                lastDataLoss,
                durability);
    }

    public SetRecord withMaster(MasterRecord newMaster, long newRootEpoch) {
        return new SetRecord(
                version,
                Math.max(epoch, newMaster.epoch()),
                Math.max(targetedEpoch, newMaster.epoch()),
                newRootEpoch,
                config,
                unfinished,
                Optional.of(newMaster),
                Optional.empty(),
                failovers,
                lastFailover,
                updatingTo,
                lastDataLoss,
                durability);
    }

    public SetRecord withLastFailover(LastFailover last) {
        return new SetRecord(
                version,
                epoch,
                targetedEpoch,
                rootEpoch,
                config,
                unfinished,
                master,
                attempt,
                failovers + 1,
                Optional.of(last),
                updatingTo,
                lastDataLoss,
                durability);
    }

    public SetRecord withUpdatingTo(Optional<String> revision) {
        return new SetRecord(
                version,
                epoch,
                targetedEpoch,
                rootEpoch,
                config,
                unfinished,
                master,
                attempt,
                failovers,
                lastFailover,
                revision,
                lastDataLoss,
                durability);
    }

    public SetRecord withLastDataLoss(DataLoss loss) {
        return new SetRecord(
                version,
                epoch,
                targetedEpoch,
                rootEpoch,
                config,
                unfinished,
                master,
                attempt,
                failovers,
                lastFailover,
                updatingTo,
                Optional.of(loss),
                durability);
    }

    /// Returns a copy of this record with the given durability mode.
    ///
    /// @param mode the durability mode reported by a master; empty keeps the recorded one
    public SetRecord withDurability(Optional<Durability> mode) {
        return new SetRecord(
                version,
                epoch,
                targetedEpoch,
                rootEpoch,
                config,
                unfinished,
                master,
                attempt,
                failovers,
                lastFailover,
                updatingTo,
                lastDataLoss,
                mode.or(() -> durability));
    }
}
