package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.ShardRollout;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.sharding.ShardingAction;
import io.redisreplicaset.operator.sharding.ShardingStep;
import io.redisreplicaset.operator.sharding.SlotRanges;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates, updates and deletes the replica sets of the shards. A write that fails does not hold up the others.
final class ShardLifecycle {
    static final Duration RETRY = Duration.ofSeconds(5);
    static final Duration MAX_FINISH_WAIT = Duration.ofMinutes(1);

    private record Failure(Obstacle obstacle, Instant retryAt) {}

    private final ShardedSetRuntime runtime;
    private final Runnable wake;
    private final ShardAnnotator annotator = new ShardAnnotator();
    private final ManualEdits edits = new ManualEdits();

    /// The failed writes that are still wanted, by their description.
    private final Map<String, Failure> failures = new TreeMap<>();

    /// When each draining shard may be deleted, by UID. A restart of the operator begins the wait again.
    private Map<String, Instant> drainedAt = Map.of();

    private Optional<Instant> finishingSince = Optional.empty();

    ShardLifecycle(ShardedSetRuntime runtime, Runnable wake) {
        this.runtime = runtime;
        this.wake = wake;
    }

    /// Makes the writes that are due, and returns an obstacle for each one that is failing.
    List<Obstacle> reconcile(ShardedSetSnapshot set, ShardingStep step) {
        Instant ofNewDrain = set.view().now().plus(set.drainPeriod());
        drainedAt = set.shards().stream()
                .filter(set::isDraining)
                .collect(Collectors.toMap(RuntimeShard::uid, shard -> drainedAt.getOrDefault(shard.uid(), ofNewDrain)));
        edits.observe(set);
        Map<String, Runnable> writes = writes(set, step);
        failures.keySet().retainAll(writes.keySet());
        writes.forEach((what, write) -> attempt(what, write, set.view().now()));
        return failures.values().stream().map(Failure::obstacle).toList();
    }

    /// Returns when the next retry, deletion or switchover is due, or `latest` if that is sooner.
    Instant nextReconcile(Instant now, Instant latest) {
        return Stream.of(
                        failures.values().stream().map(Failure::retryAt),
                        drainedAt.values().stream(),
                        Stream.of(annotator.dueAt()))
                .flatMap(Function.identity())
                .filter(due -> due.isAfter(now) && due.isBefore(latest))
                .min(Instant::compareTo)
                .orElse(latest);
    }

    private Map<String, Runnable> writes(ShardedSetSnapshot set, ShardingStep step) {
        RedisShardedSet parent = set.resource();
        Map<Integer, RedisReplicaSet> staying = new HashMap<>(set.replicaSets());
        Map<String, Runnable> writes = new LinkedHashMap<>();
        for (ShardingAction action : step.actions()) {
            if (action instanceof ShardingAction.Delete(int index, String uid)
                    && !ShardSets.isPaused(parent, index)
                    && staying.remove(index) != null) {
                if (!set.view().now().isBefore(drainedAt.getOrDefault(uid, Instant.MIN))) {
                    writes.put("delete " + ShardSets.name(parent, index), () -> runtime.deleteShard(index, uid));
                }
            }
        }
        for (int index : set.view().shardsToRun()) {
            if (!ShardSets.isPaused(parent, index)
                    && !set.view().shards().containsKey(index)
                    && !set.restore().delays(index)) {
                String verb = ShardSets.isAdopted(parent, index) ? "adopt " : "create ";
                writes.put(verb + ShardSets.name(parent, index), () -> create(set, index));
            }
        }
        boolean isDelayed = delaysRollout(set, step);
        if (set.shards().stream().anyMatch(set::isOutdated)) {
            ShardRollout.next(parent, staying, isDelayed)
                    .forEach((index, desired) ->
                            writes.put("update " + ShardSets.name(parent, index), () -> update(set, index, desired)));
        }
        for (ShardAnnotator.Change change : annotator.changes(set, step, isDelayed)) {
            writes.put(
                    "change " + change.key() + " on " + change.shard().name(),
                    () -> runtime.annotateShard(change.shard().index(), change.key(), change.value()));
        }
        return writes;
    }

    /// Whether resharding delays a new template. A copy always does. A handover, cleanup or round does only for a
    /// while, because it may be stuck on a problem that the template fixes.
    private boolean delaysRollout(ShardedSetSnapshot set, ShardingStep step) {
        Instant now = set.view().now();
        boolean isCopying = set.reports().anyMatch(report -> report.running().isPresent());
        boolean isFinishing = step.activity() == ShardingStep.Activity.MIGRATING
                || (step.activity() == ShardingStep.Activity.ASSIGNING && set.haveAllMembersReported());
        if (isCopying || !isFinishing) {
            finishingSince = Optional.empty();
            return isCopying;
        }
        Instant since = finishingSince.orElse(now);
        finishingSince = Optional.of(since);
        return now.isBefore(since.plus(MAX_FINISH_WAIT));
    }

    private void create(ShardedSetSnapshot set, int index) {
        runtime.createShard(index);
        String name = ShardSets.name(set.resource(), index);
        SlotRanges slots = set.view().state().layout().slotsOf(index);
        if (!slots.isEmpty()) {
            runtime.emit(Action.emit(
                    Reason.SHARD_RECREATED,
                    name + " was missing and is created again. Only its volumes can hold the keys of its "
                            + slots.size() + " slots: " + slots));
        } else if (!ShardSets.isAdopted(set.resource(), index)) {
            runtime.emit(Action.emit(Reason.SHARD_CREATED, "Created " + name));
        }
    }

    private void update(ShardedSetSnapshot set, int index, RedisReplicaSet desired) {
        RedisReplicaSet present = Objects.requireNonNull(set.replicaSets().get(index));
        RedisReplicaSetSpec before = present.getSpec();
        runtime.updateShard(index, desired);
        String name = desired.getMetadata().getName();
        runtime.emit(Action.emit(Reason.SHARD_UPDATED, "Applied the template to " + name));
        edits.updated(set.resource(), present.getMetadata(), before, desired.getSpec())
                .ifPresent(advice -> runtime.emit(Action.emit(Reason.SHARD_EDIT_REVERTED, advice)));
    }

    private void attempt(String what, Runnable write, Instant now) {
        Failure last = failures.get(what);
        if (last != null && now.isBefore(last.retryAt)) {
            return;
        }
        try {
            write.run();
            failures.remove(what);
            wake.run();
        } catch (RuntimeException failed) {
            Obstacle obstacle = Obstacle.of(failed).during("cannot " + what);
            failures.put(what, new Failure(obstacle, now.plus(RETRY)));
            if (last == null || !last.obstacle.equals(obstacle)) {
                runtime.emit(Action.emit(Reason.RECONCILE_FAILED, obstacle.message()));
            }
        }
    }
}
