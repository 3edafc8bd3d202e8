package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.MigrationStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.ShardStatus;
import io.redisreplicaset.operator.clusterimport.ImportPlan;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.resource.ConditionReport;
import io.redisreplicaset.operator.sharding.ShardLoss;
import io.redisreplicaset.operator.sharding.ShardReport;
import io.redisreplicaset.operator.sharding.ShardingAction;
import io.redisreplicaset.operator.sharding.ShardingState;
import io.redisreplicaset.operator.sharding.SlotMigration;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.source.SourceStatusReport;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Computes the status of a sharded set. It holds no counter that changes at rest. Pure.
///
/// @param failures the operator's requests that are failing
record ShardedStatusReport(
        ShardedSetSnapshot set, ShardedPhase summary, List<Obstacle> failures, Optional<ImportPlan> importing) {
    private static final Set<Phase> SUSPENDED = Set.of(Phase.PAUSED, Phase.HIBERNATED);
    private static final int COMPLETE = 100;

    /// @param ofPlatform updates the platform's own conditions
    RedisShardedSetStatus status(Optional<ShardingAction.Save> save, UnaryOperator<List<SetCondition>> ofPlatform) {
        ShardingState state =
                save.map(ShardingAction.Save::next).orElse(set.view().state());
        List<SetCondition> conditions =
                ofPlatform.apply(set.resource().getStatus().conditions());
        for (SetCondition condition : conditions()) {
            conditions = condition.replacedIn(conditions);
        }
        Optional<SetCondition> restored =
                set.restore().condition(state.term() > 0, set.view().now());
        if (restored.isPresent()) {
            conditions = restored.get().replacedIn(conditions);
        }
        return new RedisShardedSetStatus(
                generation(),
                summary.phase(),
                summary.reason(),
                set.shards().size(),
                (int) set.shards().stream().filter(RuntimeShard::isReady).count(),
                Labels.mastersSelectorText(set.resource().getMetadata().getName()),
                state.term(),
                state.text(),
                set.servedSlots(),
                set.view().slotsToMove(),
                set.shards().stream().map(this::shard).toList(),
                set.reports().flatMap(report -> migration(report).stream()).toList(),
                importing.map(ImportPlan::status).orElse(null),
                withSourceLinked(conditions),
                lastDataLoss(save.map(ShardingAction.Save::losses).orElse(List.of())));
    }

    private @Nullable LastDataLossStatus lastDataLoss(List<ShardLoss> losses) {
        if (losses.isEmpty()) {
            return set.resource().getStatus().lastDataLoss();
        }
        ShardLoss worst =
                losses.stream().filter(ShardLoss::isReplicated).findFirst().orElse(losses.getFirst());
        String count = losses.size() > 1 ? losses.size() + " shards lost data; " : "";
        return new LastDataLossStatus(
                worst.epoch(),
                count + worst.how(),
                set.view().now().truncatedTo(ChronoUnit.SECONDS),
                worst.isReplicated() ? null : worst.replicatedLossEpoch());
    }

    private List<SetCondition> withSourceLinked(List<SetCondition> conditions) {
        return importing
                .map(plan -> SourceStatusReport.condition(
                                plan.state(), plan.message(), set.view().now(), generation())
                        .replacedIn(conditions))
                .orElseGet(() -> conditions.stream()
                        .filter(condition -> condition.type() != ConditionType.SOURCE_LINKED)
                        .toList());
    }

    private ShardStatus shard(RuntimeShard shard) {
        SlotRanges slots = set.layout().slotsOf(shard.index());
        return new ShardStatus(
                shard.index(),
                shard.name(),
                shard.phase(),
                shard.resource().getStatus().master(),
                slots.isEmpty() ? "" : slots.toString(),
                slots.size());
    }

    private static Optional<MigrationStatus> migration(ShardReport source) {
        return source.outgoing()
                .flatMap(outgoing -> stage(source, outgoing)
                        .map(stage -> new MigrationStatus(
                                outgoing.migration().source(),
                                outgoing.migration().target(),
                                outgoing.migration().slots().toString(),
                                stage,
                                percent(outgoing))));
    }

    /// Returns empty once the migration is over. A master keeps reporting its last one.
    private static Optional<String> stage(ShardReport source, ShardReport.Outgoing outgoing) {
        Optional<SlotMigration> pending = source.record().pending();
        return switch (outgoing.progress()) {
            case CONNECTING -> Optional.of("Connecting");
            case COPYING -> Optional.of("Copying");
            case HOLDING -> Optional.of("HandingOver");
            case GIVEN ->
                pending.isPresent()
                        ? pending.filter(outgoing.migration()::equals).map(_ -> "HandingOver")
                        : Optional.of("CleaningUp").filter(_ -> source.usage().hiddenKeys() > 0);
            case FAILED -> Optional.empty();
        };
    }

    private static int percent(ShardReport.Outgoing outgoing) {
        return switch (outgoing.progress()) {
            case HOLDING, GIVEN -> COMPLETE;
            case CONNECTING, COPYING, FAILED ->
                Math.clamp(COMPLETE * outgoing.copiedKeys() / Math.max(1, outgoing.totalKeys()), 0, COMPLETE);
        };
    }

    private List<SetCondition> conditions() {
        Phase phase = summary.phase();
        int served = set.servedSlots();
        boolean servesAll = served == SlotRanges.SLOT_COUNT;
        SetCondition stalled = stalled();
        boolean isReconciling =
                !summary.isSteady() && !SUSPENDED.contains(phase) && stalled.status() == ConditionStatus.FALSE;
        return List.of(
                ConditionReport.accepted(set.view().now(), generation()),
                ofPhase(ConditionType.READY, summary.isSteady()),
                condition(
                        ConditionType.MASTER_AVAILABLE,
                        servesAll,
                        servesAll ? "AllSlotsServed" : "SlotsNotServed",
                        served + " of " + SlotRanges.SLOT_COUNT + " slots are served"),
                ofPhase(ConditionType.PROGRESSING, isReconciling && phase != Phase.DEGRADED && phase != Phase.BLOCKED),
                failures.isEmpty()
                        ? condition(ConditionType.OBSTRUCTED, false, "NoObstacle", "No action of the operator fails")
                        : condition(
                                ConditionType.OBSTRUCTED,
                                true,
                                Reason.RECONCILE_FAILED.word(),
                                failures.stream().map(Obstacle::message).collect(Collectors.joining("; "))),
                ofPhase(ConditionType.RECONCILING, isReconciling),
                stalled);
    }

    /// Only what needs the user counts, because Flux fails a deployment as soon as it sees `Stalled`.
    private SetCondition stalled() {
        for (RuntimeShard shard : set.shards()) {
            SetCondition own = shard.stalled().orElse(null);
            if (own != null) {
                return condition(ConditionType.STALLED, true, own.reason(), shard.name() + ": " + own.message());
            }
        }
        return summary.needsUser()
                ? ofPhase(ConditionType.STALLED, true)
                : condition(ConditionType.STALLED, false, "NotStalled", "No user action is required");
    }

    private SetCondition ofPhase(ConditionType type, boolean holds) {
        return condition(type, holds, summary.phase().word(), summary.reason());
    }

    private SetCondition condition(ConditionType type, boolean holds, String reason, String message) {
        return new SetCondition(
                type, ConditionStatus.of(holds), reason, message, set.view().now(), generation());
    }

    private long generation() {
        return set.resource().getMetadata().getGeneration();
    }
}
