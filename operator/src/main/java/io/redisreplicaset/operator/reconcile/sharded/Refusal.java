package io.redisreplicaset.operator.reconcile.sharded;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.resource.ConditionReport;
import io.redisreplicaset.operator.resource.Health;
import io.redisreplicaset.operator.resource.Health.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Why a sharded set's spec is not applied: it is invalid, or the set cannot get its first shard. Pure.
record Refusal(List<Problem> problems, List<Obstacle> obstacles) {

    /// @param failures what prevents the first shard, such as a name that is taken
    static Optional<Refusal> of(List<Problem> problems, List<Obstacle> failures) {
        return problems.isEmpty() && failures.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refusal(problems, failures));
    }

    Finding finding() {
        return health().needsUser().or(health()::obstructed).orElseThrow();
    }

    private Health health() {
        Finding rejected = new Finding(Reason.SPEC_REJECTED.word(), Problem.sentences(problems));
        return new Health(obstacles, Optional.of(rejected).filter(_ -> isInvalid()), Optional.empty());
    }

    boolean isInvalid() {
        return !problems.isEmpty();
    }

    /// Returns `status` with this refusal. Transition times come from the stored status, so that an unchanged
    /// refusal causes no write.
    RedisShardedSetStatus describe(RedisShardedSetStatus status, RedisShardedSet stored, Instant now) {
        long generation = stored.getMetadata().getGeneration();
        List<SetCondition> latest = new ArrayList<>(health().conditions(now, generation));
        // Once a shard exists, the coordinator reports the obstacles.
        latest.removeIf(
                each -> each.type() == ConditionType.OBSTRUCTED && obstacles.isEmpty() && status.shardCount() > 0);
        latest.add(finding().as(ConditionType.READY, false, now, generation));
        latest.add(
                isInvalid()
                        ? ConditionReport.refused(problems, now, generation)
                        : ConditionReport.accepted(now, generation));
        List<SetCondition> conditions = status.conditions();
        for (SetCondition condition : latest) {
            conditions = condition.replacedIn(conditions);
        }
        conditions = conditions.stream()
                .map(each -> each.succeeding(stored.getStatus()))
                .toList();
        return status.withSummary(
                generation,
                isInvalid() ? Phase.INVALID : Phase.BLOCKED,
                finding().message(),
                conditions);
    }
}
