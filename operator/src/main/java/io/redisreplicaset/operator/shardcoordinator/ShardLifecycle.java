package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.ShardRollout;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.sharding.ShardingAction;
import io.redisreplicaset.operator.sharding.ShardingStep;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Creates, updates and deletes the replica sets of the shards. A write that fails does not hold up the others.
final class ShardLifecycle {
    static final Duration RETRY = Duration.ofSeconds(5);

    private record Failure(String message, Instant retryAt) {}

    private final ShardedSetRuntime runtime;
    private final Runnable wake;

    /// The failed writes that are still wanted, by their description.
    private final Map<String, Failure> failures = new TreeMap<>();

    ShardLifecycle(ShardedSetRuntime runtime, Runnable wake) {
        this.runtime = runtime;
        this.wake = wake;
    }

    /// Makes the writes that are due, and returns a message for each one that is failing.
    List<String> reconcile(ShardedSetSnapshot set, ShardingStep step) {
        Map<String, Runnable> writes = writes(set, step);
        failures.keySet().retainAll(writes.keySet());
        writes.forEach((what, write) -> attempt(what, write, set.view().now()));
        return failures.values().stream().map(Failure::message).toList();
    }

    private Map<String, Runnable> writes(ShardedSetSnapshot set, ShardingStep step) {
        RedisShardedSet parent = set.resource();
        Map<Integer, RedisReplicaSet> staying = new HashMap<>(set.replicaSets());
        Map<String, Runnable> writes = new LinkedHashMap<>();
        for (ShardingAction action : step.actions()) {
            if (action instanceof ShardingAction.Delete(int index, String uid) && staying.remove(index) != null) {
                writes.put("delete " + ShardSets.name(parent, index), () -> runtime.deleteShard(index, uid));
            }
        }
        for (int index : set.view().shardsToRun()) {
            if (!set.isPaused() && !set.view().shards().containsKey(index)) {
                String verb = ShardSets.isAdopted(parent, index) ? "adopt " : "create ";
                writes.put(verb + ShardSets.name(parent, index), () -> create(parent, index));
            }
        }
        if (!set.updating().isEmpty()) {
            ShardRollout.next(parent, staying, isResharding(set, step))
                    .forEach((index, desired) ->
                            writes.put("update " + ShardSets.name(parent, index), () -> update(index, desired)));
        }
        return writes;
    }

    /// Work that waits for a shard that is down does not count, because the new template may be that shard's fix.
    private static boolean isResharding(ShardedSetSnapshot set, ShardingStep step) {
        return step.activity() == ShardingStep.Activity.MIGRATING
                || (step.activity() == ShardingStep.Activity.ASSIGNING && set.haveAllMembersReported())
                || set.reports().anyMatch(report -> report.running().isPresent());
    }

    private void create(RedisShardedSet parent, int index) {
        runtime.createShard(index);
        if (!ShardSets.isAdopted(parent, index)) {
            runtime.emit(Action.emit(Reason.SHARD_CREATED, "Created " + ShardSets.name(parent, index)));
        }
    }

    private void update(int index, RedisReplicaSet desired) {
        runtime.updateShard(index, desired);
        String name = desired.getMetadata().getName();
        runtime.emit(Action.emit(Reason.SHARD_UPDATED, "Applied the template to " + name));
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
            String message = "cannot " + what + ": " + PlainReason.of(failed);
            failures.put(what, new Failure(message, now.plus(RETRY)));
            if (last == null || !last.message.equals(message)) {
                runtime.emit(Action.emit(Reason.RECONCILE_FAILED, message));
            }
        }
    }
}
