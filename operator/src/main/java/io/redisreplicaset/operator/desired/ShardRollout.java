package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.TlsMode;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// Decides which shards get a changed template next. It also reverts manual edits of a shard's spec.
///
/// A template reaches one shard at a time, and the next only when every updated shard is healthy again. A bad
/// template therefore stops at the first shard. `paused`, `hibernated` and `source` reach all shards at once.
/// So does `auth.secretRef`, because a cluster client logs in to all shards with one password.
///
/// A shard that waits for quota lets those go ahead in which the template may free some. A paused one is skipped.
public final class ShardRollout {
    private static final Set<ConditionType> MUST_NOT_FAIL = Set.of(ConditionType.READY, ConditionType.CONFIG_APPLIED);
    private static final Set<TlsMode> INCOMPATIBLE_MODES = Set.of(TlsMode.NO, TlsMode.REQUIRED);

    private ShardRollout() {}

    /// Returns the replica sets to write now, by shard index.
    ///
    /// @param shards the existing replica sets by shard index, including the caller's earlier writes
    /// @param isMigrating whether slots are migrating, which a restart of either master would abort
    public static Map<Integer, RedisReplicaSet> next(
            RedisShardedSet parent, Map<Integer, RedisReplicaSet> shards, boolean isMigrating) {
        RedisReplicaSetSpec template = parent.getSpec().template();
        Map<Integer, RedisReplicaSet> writes = new TreeMap<>();
        shards.forEach((index, shard) -> {
            RedisReplicaSetSpec spec = shard.getSpec();
            boolean hibernated = template.hibernated() && (spec.hibernated() || !isMigrating);
            boolean hasOtherSource = !Objects.equals(spec.source(), ShardSets.source(parent, index));
            if (spec.paused() != ShardSets.isPaused(parent, index)
                    || spec.hibernated() != hibernated
                    || hasOtherSource) {
                writes.put(index, ShardSets.suspended(parent, index, spec, hibernated));
            }
        });
        if (!writes.isEmpty() || template.paused() || template.hibernated() || isMigrating) {
            return writes;
        }
        shards.forEach((index, shard) -> {
            if (!Objects.equals(shard.getSpec().passwordSecret(), ShardSets.passwordSecret(parent, index))
                    && !ShardSets.isPaused(parent, index)) {
                writes.put(index, ShardSets.withPasswordSecret(parent, index, shard.getSpec()));
            }
        });
        if (!writes.isEmpty()) {
            return writes;
        }
        Map<Integer, RedisReplicaSet> unpaused = new TreeMap<>(shards);
        unpaused.keySet().removeIf(index -> ShardSets.isPaused(parent, index));
        if (waitsForPausedShard(parent, shards)) {
            unpaused.values().removeIf(ShardRollout::isSettled);
        }
        return towards(nextStage(parent, shards), unpaused, template);
    }

    /// Whether only paused shards have the template. It may be why they were paused, so no healthy shard gets it.
    public static boolean waitsForPausedShard(RedisShardedSet parent, Map<Integer, RedisReplicaSet> shards) {
        List<Integer> outdated = outdated(parent, shards);
        List<Integer> updated = indexes(shards, (index, _) -> !outdated.contains(index));
        return !updated.isEmpty() && updated.stream().allMatch(index -> ShardSets.isPaused(parent, index));
    }

    private static Map<Integer, RedisReplicaSet> towards(
            Map<Integer, RedisReplicaSet> stage, Map<Integer, RedisReplicaSet> shards, RedisReplicaSetSpec template) {
        Map<Integer, RedisReplicaSet> writes = new TreeMap<>();
        List<Integer> outdated = indexes(
                shards,
                (index, shard) ->
                        !Objects.requireNonNull(stage.get(index)).getSpec().equals(shard.getSpec()));
        indexes(shards, (index, shard) -> outdated.contains(index) && isDown(shard))
                .forEach(index -> writes.put(index, Objects.requireNonNull(stage.get(index))));
        if (writes.isEmpty()) {
            nextShard(shards, outdated, template)
                    .ifPresent(index -> writes.put(index, Objects.requireNonNull(stage.get(index))));
        }
        return writes;
    }

    private static Optional<Integer> nextShard(
            Map<Integer, RedisReplicaSet> shards, List<Integer> outdated, RedisReplicaSetSpec template) {
        List<Integer> unsettled = unsettled(shards);
        List<Integer> holding =
                unsettled.stream().filter(index -> !outdated.contains(index)).toList();
        if (!awaitingQuota(shards).containsAll(holding)) {
            return Optional.empty();
        }
        List<String> exceeded = holding.stream()
                .flatMap(index -> ShardQuota.exceededBy(Objects.requireNonNull(shards.get(index))))
                .toList();
        // An unhealthy shard goes first: the new template may be its fix, and no second shard is disturbed.
        return Stream.concat(unsettled.stream(), outdated.stream())
                .filter(outdated::contains)
                .filter(index -> holding.isEmpty()
                        || ShardQuota.mayBeFreedBy(Objects.requireNonNull(shards.get(index)), template, exceeded))
                .findFirst();
    }

    /// Whether the roll-out has come to rest, and only more quota can continue it.
    public static boolean waitsForQuota(RedisShardedSet parent, Map<Integer, RedisReplicaSet> shards) {
        List<Integer> waiting = awaitingQuota(shards);
        return !waiting.isEmpty()
                && waiting.containsAll(unsettled(shards))
                && next(parent, shards, false).isEmpty();
    }

    private static List<Integer> awaitingQuota(Map<Integer, RedisReplicaSet> shards) {
        return indexes(shards, (_, shard) -> ShardQuota.isAwaitedBy(shard));
    }

    /// Omits the shards that never ran, which may wait for the capacity that the template frees in the others.
    private static List<Integer> unsettled(Map<Integer, RedisReplicaSet> shards) {
        return indexes(shards, (_, shard) -> !isSettled(shard) && hasRun(shard));
    }

    private static boolean hasRun(RedisReplicaSet shard) {
        return shard.getStatus().masterEpoch() > 0;
    }

    /// Whether a shard serves no client, so that it need not wait for another one to try the template. Shards that
    /// wake from hibernation are briefly blocked too, but not stalled.
    private static boolean isDown(RedisReplicaSet shard) {
        RedisReplicaSetStatus status = shard.getStatus();
        boolean isStalled = status.holds(ConditionType.STALLED);
        return !hasRun(shard) || (status.readyReplicas() == 0 && isStalled);
    }

    /// Returns what each shard should run next. That is the template, unless one shard would then require TLS while
    /// another lacks it, so that no client or backup could reach both. Then the shards first get `allowPlain`.
    private static Map<Integer, RedisReplicaSet> nextStage(
            RedisShardedSet parent, Map<Integer, RedisReplicaSet> shards) {
        RedisReplicaSetSpec template = parent.getSpec().template();
        TlsMode goal = tlsMode(template);
        boolean needsBoth = shards.values().stream()
                .anyMatch(shard -> EnumSet.of(goal, tlsMode(shard.getSpec())).equals(INCOMPATIBLE_MODES));
        Map<Integer, RedisReplicaSet> stage = new TreeMap<>();
        shards.forEach((index, shard) -> stage.put(
                index,
                needsBoth && tlsMode(shard.getSpec()) != goal
                        ? ShardSets.withTlsAndPlaintext(parent, index, shard.getSpec())
                        : ShardSets.set(parent, index)));
        return stage;
    }

    private static TlsMode tlsMode(RedisReplicaSetSpec spec) {
        return TlsSetup.wantedBy(spec).mode();
    }

    /// Returns the indexes of the shards whose spec differs from the template, in ascending order.
    public static List<Integer> outdated(RedisShardedSet parent, Map<Integer, RedisReplicaSet> shards) {
        return indexes(
                shards,
                (index, shard) -> !ShardSets.set(parent, index).getSpec().equals(shard.getSpec()));
    }

    /// Whether a shard has fully applied its own spec and is healthy.
    public static boolean isSettled(RedisReplicaSet shard) {
        RedisReplicaSetStatus status = shard.getStatus();
        if (!Objects.equals(shard.getMetadata().getGeneration(), status.observedGeneration())) {
            return false;
        }
        TlsMode tls = status.tls() == null ? TlsMode.NO : status.tls().mode();
        return status.phase() == Phase.HIBERNATED
                || (SteadyState.holds(status)
                        && status.updatedReplicas() == shard.getSpec().replicas()
                        && tls == tlsMode(shard.getSpec())
                        && status.conditions().stream().noneMatch(ShardRollout::haltsRollout));
    }

    private static boolean haltsRollout(SetCondition condition) {
        return MUST_NOT_FAIL.contains(condition.type()) && condition.showsProblem();
    }

    private static List<Integer> indexes(
            Map<Integer, RedisReplicaSet> shards, BiPredicate<Integer, RedisReplicaSet> filter) {
        return shards.entrySet().stream()
                .filter(shard -> filter.test(shard.getKey(), shard.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
