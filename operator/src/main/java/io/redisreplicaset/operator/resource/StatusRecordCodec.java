package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.FailoverStatus;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.LastFailoverStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.api.UnreplicatedWritesStatus;
import io.redisreplicaset.operator.api.VoterGroupStatus;
import io.redisreplicaset.operator.api.VoterStatus;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.DataLoss;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads and writes the persistent failover state, such as the current master and the voting nodes, in the resource's
/// status. The conversion is lossless.
public final class StatusRecordCodec {
    private StatusRecordCodec() {}

    /// Thrown if the status holds a value from a newer release, which this operator must not act on.
    public static final class NewerStatus extends RuntimeException {
        private static final long serialVersionUID = 1;

        NewerStatus(String field) {
            super(field + " has a value from a newer release, so this operator cannot manage the set. "
                    + "Upgrade the operator");
        }
    }

    /// Reads the persistent failover state from a status.
    ///
    /// @param version the resource version, which the next update must match
    /// @throws NewerStatus if the failover in progress has a kind or stage unknown to this release
    public static SetRecord read(String version, RedisReplicaSetStatus status) {
        return new SetRecord(
                version,
                status.epoch(),
                status.targetedEpoch(),
                status.rootEpoch(),
                group(status.voters()).orElse(VoterGroup.NONE),
                group(status.unfinishedVoters()),
                master(status),
                Optional.ofNullable(status.failover()).map(StatusRecordCodec::attempt),
                status.failovers(),
                Optional.ofNullable(status.lastFailover()).map(StatusRecordCodec::last),
                Optional.ofNullable(status.updatingTo()),
                Optional.ofNullable(status.lastDataLoss())
                        .map(loss -> new DataLoss(
                                loss.epoch(),
                                loss.how(),
                                loss.at(),
                                Objects.requireNonNullElse(loss.replicatedLossEpoch(), loss.epoch()))),
                Optional.ofNullable(status.durability()),
                Objects.requireNonNullElse(status.permitLimit(), 0L),
                unreplicated(status.unreplicatedWrites()));
    }

    private static UnreplicatedWrites unreplicated(@Nullable UnreplicatedWritesStatus status) {
        return status == null
                ? UnreplicatedWrites.NONE
                : new UnreplicatedWrites(
                        Optional.of(new HistoryPosition(status.epoch(), status.offset()))
                                .filter(position -> position.historyEpoch() > 0),
                        status.async());
    }

    private static @Nullable UnreplicatedWritesStatus unreplicated(UnreplicatedWrites writes) {
        HistoryPosition inherited = writes.inherited().orElse(new HistoryPosition(0, 0));
        return writes.equals(UnreplicatedWrites.NONE)
                ? null
                : new UnreplicatedWritesStatus(inherited.historyEpoch(), inherited.offset(), writes.mayBeAsync());
    }

    private static Optional<MasterRecord> master(RedisReplicaSetStatus status) {
        String name = status.master();
        String nodeId = status.masterNodeId();
        return name == null || nodeId == null
                ? Optional.empty()
                : Optional.of(new MasterRecord(new Voter(nodeId, name), status.masterEpoch()));
    }

    private static Optional<VoterGroup> group(@Nullable VoterGroupStatus status) {
        return status == null || status.members().isEmpty()
                ? Optional.empty()
                : Optional.of(new VoterGroup(
                        status.members().stream().map(StatusRecordCodec::voter).toList(), status.writeQuorum()));
    }

    private static Voter voter(VoterStatus status) {
        return new Voter(status.nodeId(), status.name());
    }

    private static Attempt attempt(FailoverStatus status) {
        return new Attempt(
                status.epoch(),
                status.coordinator(),
                known(status.kind(), "status.failover.kind"),
                known(status.stage(), "status.failover.stage"),
                Optional.ofNullable(status.from()).map(StatusRecordCodec::voter),
                Optional.ofNullable(status.target()).map(StatusRecordCodec::voter),
                group(status.voters()),
                status.reason(),
                status.detectMillis(),
                status.startedAt());
    }

    private static <T> T known(@Nullable T word, String field) {
        if (word == null) {
            throw new NewerStatus(field);
        }
        return word;
    }

    private static LastFailover last(LastFailoverStatus status) {
        return new LastFailover(
                Optional.ofNullable(status.from()),
                status.to(),
                status.reason(),
                status.detectMillis(),
                status.totalMillis(),
                status.at());
    }

    /// Writes the persistent failover state into a status, leaving the other fields unchanged.
    ///
    /// @param now the new `masterSince` if the master has changed
    public static StatusBuilder write(RedisReplicaSetStatus status, SetRecord record, Instant now) {
        Optional<MasterRecord> master = record.master();
        String name = master.map(known -> known.node().name()).orElse(null);
        boolean isSameMaster = Objects.equals(name, status.master());
        Instant since = isSameMaster ? status.masterSince() : now;
        return status.toBuilder()
                .epoch(record.epoch())
                .targetedEpoch(record.targetedEpoch())
                .permitLimit(record.permitLimit() == 0 ? null : record.permitLimit())
                .rootEpoch(record.rootEpoch())
                .master(name)
                .masterNodeId(master.map(known -> known.node().nodeId()).orElse(null))
                .masterEpoch(record.masterEpoch())
                .masterSince(name == null ? null : since)
                .voters(record.config().isEmpty() ? null : group(record.config()))
                .unfinishedVoters(
                        record.unfinished().map(StatusRecordCodec::group).orElse(null))
                .failover(record.attempt().map(StatusRecordCodec::attempt).orElse(null))
                .lastFailover(record.lastFailover().map(StatusRecordCodec::last).orElse(null))
                .failovers(record.failovers())
                .updatingTo(record.updatingTo().orElse(null))
                .durability(record.durability().orElse(null))
                .unreplicatedWrites(unreplicated(record.unreplicated()))
                .lastDataLoss(record.lastDataLoss()
                        .map(loss -> new LastDataLossStatus(
                                loss.epoch(),
                                loss.how(),
                                loss.at(),
                                loss.replicatedLossEpoch() == loss.epoch() ? null : loss.replicatedLossEpoch()))
                        .orElse(null));
    }

    private static VoterGroupStatus group(VoterGroup group) {
        return new VoterGroupStatus(
                group.voters().stream().map(StatusRecordCodec::voter).toList(), group.writeQuorum());
    }

    private static VoterStatus voter(Voter voter) {
        return new VoterStatus(voter.nodeId(), voter.name());
    }

    private static FailoverStatus attempt(Attempt attempt) {
        return new FailoverStatus(
                attempt.epoch(),
                attempt.coordinator(),
                attempt.kind(),
                attempt.stage(),
                attempt.from().map(StatusRecordCodec::voter).orElse(null),
                attempt.target().map(StatusRecordCodec::voter).orElse(null),
                attempt.votersToBe().map(StatusRecordCodec::group).orElse(null),
                attempt.reason(),
                attempt.detectMillis(),
                attempt.startedAt());
    }

    private static LastFailoverStatus last(LastFailover last) {
        return new LastFailoverStatus(
                last.from().orElse(null), last.to(), last.reason(), last.detectMillis(), last.totalMillis(), last.at());
    }
}
