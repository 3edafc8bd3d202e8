package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.MigrationStatus;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.ShardStatus;
import io.redisreplicaset.operator.clusterimport.ImportPlan;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.resource.ConditionReport;
import io.redisreplicaset.operator.resource.Health;
import io.redisreplicaset.operator.resource.Health.Finding;
import io.redisreplicaset.operator.sharding.ShardLoss;
import io.redisreplicaset.operator.sharding.ShardReport;
import io.redisreplicaset.operator.sharding.ShardingAction;
import io.redisreplicaset.operator.sharding.ShardingState;
import io.redisreplicaset.operator.sharding.SlotMigration;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.source.SourceStatusReport;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes the status of a sharded set. It holds no counter that changes while the set is idle. Pure.
///
/// @param failures the operator's requests that are failing
record ShardedStatusReport(
        ShardedSetSnapshot set, ShardedPhase summary, List<Obstacle> failures, Optional<ImportPlan> importing) {
    private static final Set<Phase> SUSPENDED = Set.of(Phase.PAUSED, Phase.HIBERNATED);
    private static final int COMPLETE = 100;

    /// @param ofPlatform the platform's own conditions
    RedisShardedSetStatus status(
            Optional<ShardingAction.Save> save, List<SetCondition> ofPlatform, Optional<ArchiveStatus> archive) {
        ShardingState state =
                save.map(ShardingAction.Save::next).orElse(set.view().state());
        return new RedisShardedSetStatus(
                set.generation(),
                summary.phase(),
                summary.reason(),
                set.shards().size(),
                (int) set.shards().stream().filter(RuntimeShard::isReady).count(),
                Labels.mastersSelectorText(set.resource().getMetadata().getName()),
                state.term(),
                state.text(),
                servedSlots(),
                set.view().slotsToMove(),
                set.shards().stream().map(this::shard).toList(),
                set.reports().flatMap(report -> migration(report).stream()).toList(),
                importing.map(ImportPlan::status).orElse(null),
                conditions(state, ofPlatform),
                lastDataLoss(save.map(ShardingAction.Save::losses).orElse(List.of())),
                new MasterSites(set).spreadsByDefault(),
                set.resource().getStatus().external(),
                set.requests().next(set.restart().indexes()),
                archive.orElse(null),
                set.restore().restoredTo().orElse(null),
                importing.flatMap(ImportPlan::origin).orElse(origin(state)),
                set.resource().getStatus().restoreTest());
    }

    private @Nullable OriginStatus origin(ShardingState state) {
        return set.restore()
                .origin(state.term() > 0)
                .orElse(set.resource().getStatus().origin());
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

    private List<SetCondition> conditions(ShardingState state, List<SetCondition> ofPlatform) {
        RedisShardedSetStatus stored = set.resource().getStatus();
        Instant now = set.view().now();
        long generation = set.generation();
        ShardConditions shards = new ShardConditions(set);
        Phase phase = summary.phase();
        Finding ofPhase = new Finding(phase.word(), summary.reason());
        boolean isUnfinished = !summary.isSteady() && !SUSPENDED.contains(phase);
        Health health = new Health(
                failures,
                shards.problem(ConditionType.STALLED)
                        .or(() -> Optional.of(ofPhase).filter(_ -> summary.needsUser())),
                isUnfinished ? Optional.of(ofPhase) : shards.problem(ConditionType.OBSTRUCTED));
        boolean isProgressing =
                isUnfinished && health.stalled().isEmpty() && phase != Phase.DEGRADED && phase != Phase.BLOCKED;

        List<SetCondition> own = new ArrayList<>(ofPlatform);
        own.add(ConditionReport.accepted(now, generation));
        own.add(ofPhase.as(ConditionType.READY, summary.isSteady(), now, generation));
        own.add(ofPhase.as(ConditionType.PROGRESSING, isProgressing, now, generation));
        own.add(masterAvailable(now));
        own.add(set.pausedShards().condition(now, generation));
        own.addAll(health.conditions(now, generation));
        set.restore()
                .condition(state.term() > 0, now)
                .or(() -> stored.condition(ConditionType.RESTORED))
                .ifPresent(own::add);
        importing.ifPresent(
                plan -> own.add(SourceStatusReport.condition(plan.state(), plan.message(), now, generation)));
        return shards.mergedWith(own).map(each -> each.succeeding(stored)).toList();
    }

    /// A paused set keeps serving but gets no routing map, so the last count stands.
    private int servedSlots() {
        return set.isPaused() ? set.resource().getStatus().servedSlots() : set.servedSlots();
    }

    private SetCondition masterAvailable(Instant now) {
        int served = servedSlots();
        boolean servesAll = served == SlotRanges.SLOT_COUNT;
        String reason = servesAll ? "AllSlotsServed" : "SlotsNotServed";
        String message = served + " of " + SlotRanges.SLOT_COUNT + " slots are served";
        return SetCondition.of(ConditionType.MASTER_AVAILABLE, servesAll, reason, message, now, set.generation());
    }
}
