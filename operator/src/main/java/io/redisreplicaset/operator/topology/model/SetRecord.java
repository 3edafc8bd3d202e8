package io.redisreplicaset.operator.topology.model;

import io.redisreplicaset.operator.api.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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
/// @param permitLimit the limit of the last permit for self-election; 0 for none
/// @param unreplicated the acknowledged writes that a write quorum of the voters may lack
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
        Optional<Durability> durability,
        long permitLimit,
        UnreplicatedWrites unreplicated) {
    /// The most that the epoch may increase in one step. Data nodes enforce the same limit.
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
                Optional.empty(),
                0,
                UnreplicatedWrites.NONE);
    }

    /// Whether `laterEpoch` is at most `MAX_EPOCH_STEP` above the current epoch. Data nodes would reject an election
    /// with a larger jump.
    public boolean canBeFollowedBy(long laterEpoch) {
        return laterEpoch - epoch <= MAX_EPOCH_STEP;
    }

    /// Whether the voters may elect a master by themselves. The next target closes the permit, unless its election
    /// has renewed it.
    public boolean hasOpenPermit() {
        return permitLimit == targetedEpoch && permitLimit > masterEpoch();
    }

    /// Whether the voters may have elected a master in this epoch that was never recorded, even if the permit is
    /// closed.
    public boolean mayBeSelfElected(long laterEpoch) {
        return laterEpoch > masterEpoch() && laterEpoch < permitLimit;
    }

    /// Whether the voters before the current ones are unknown, which is stored as the same group in `config` and
    /// `unfinished`. No voters came before a set's first master.
    public boolean hasUnknownPredecessor() {
        return unfinished.filter(config::isSameAs).isPresent() && rootEpoch != targetedEpoch;
    }

    /// Returns a copy that lends the epochs below `limit` to the voters.
    public SetRecord withPermit(long limit) {
        return withPossibleMastersUpTo(limit).with(next -> next.permitLimit = limit);
    }

    public SetRecord withPossibleMastersUpTo(long limit) {
        return with(next -> {
            next.epoch = Math.max(epoch, limit);
            next.targetedEpoch = Math.max(targetedEpoch, limit);
        });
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

    /// Returns 0 if there is no master yet.
    public long masterEpoch() {
        return master.map(MasterRecord::epoch).orElse(0L);
    }

    public boolean isMaster(String name) {
        return master.filter(known -> known.node().name().equals(name)).isPresent();
    }

    public SetRecord withVersion(String newVersion) {
        return with(next -> next.version = newVersion);
    }

    public SetRecord withAttempt(Optional<Attempt> newAttempt) {
        long reserved = newAttempt.map(Attempt::epoch).orElse(0L);
        return with(next -> {
            next.epoch = Math.max(epoch, reserved);
            next.attempt = newAttempt;
        });
    }

    public SetRecord withVoters(VoterGroup newConfig, Optional<VoterGroup> newUnfinished) {
        return with(next -> {
            next.config = newConfig;
            next.unfinished = newUnfinished;
        });
    }

    /// Returns a copy that records which node was chosen as the next master. The caller must store the copy before
    /// promoting that node.
    public SetRecord withTarget(Attempt promoting, long newRootEpoch) {
        return with(next -> {
            next.targetedEpoch = Math.max(targetedEpoch, promoting.epoch());
            next.rootEpoch = newRootEpoch;
            next.attempt = Optional.of(promoting);
        });
    }

    public SetRecord withMaster(MasterRecord newMaster, long newRootEpoch) {
        return with(next -> {
            next.epoch = Math.max(epoch, newMaster.epoch());
            next.targetedEpoch = Math.max(targetedEpoch, newMaster.epoch());
            next.rootEpoch = newRootEpoch;
            next.master = Optional.of(newMaster);
            next.attempt = Optional.empty();
        });
    }

    public SetRecord withLastFailover(LastFailover last) {
        return with(next -> {
            next.failovers = failovers + 1;
            next.lastFailover = Optional.of(last);
        });
    }

    public SetRecord withUpdatingTo(Optional<String> revision) {
        return with(next -> next.updatingTo = revision);
    }

    public SetRecord withLastDataLoss(DataLoss loss) {
        return with(next -> next.lastDataLoss = Optional.of(loss));
    }

    /// Returns a copy of this record with the given durability mode.
    ///
    /// @param mode the durability mode reported by a master; empty keeps the recorded one
    public SetRecord withDurability(Optional<Durability> mode) {
        return with(next -> next.durability = mode.or(() -> durability));
    }

    public SetRecord withUnreplicated(UnreplicatedWrites writes) {
        return with(next -> next.unreplicated = writes);
    }

    private SetRecord with(Consumer<Builder> change) {
        Builder next = new Builder();
        change.accept(next);
        return next.build();
    }

    /// A mutable copy. It is private, so that only the methods above can change the epochs.
    private final class Builder {
        String version = version();
        long epoch = epoch();
        long targetedEpoch = targetedEpoch();
        long rootEpoch = rootEpoch();
        VoterGroup config = config();
        Optional<VoterGroup> unfinished = unfinished();
        Optional<MasterRecord> master = master();
        Optional<Attempt> attempt = attempt();
        int failovers = failovers();
        Optional<LastFailover> lastFailover = lastFailover();
        Optional<String> updatingTo = updatingTo();
        Optional<DataLoss> lastDataLoss = lastDataLoss();
        Optional<Durability> durability = durability();
        long permitLimit = permitLimit();
        UnreplicatedWrites unreplicated = unreplicated();

        SetRecord build() {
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
                    durability,
                    permitLimit,
                    unreplicated);
        }
    }
}
