package io.redisreplicaset.operator.reconcile.sharded;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.resource.ConditionReport;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Why a sharded set's spec is not applied: it is invalid, or the set cannot get its first shard. Pure.
record Refusal(List<Problem> problems, List<Obstacle> obstacles) {

    /// @param failures what prevents the first shard, such as a name that is taken
    static Optional<Refusal> of(List<Problem> problems, List<Obstacle> failures) {
        return problems.isEmpty() && failures.isEmpty()
                ? Optional.empty()
                : Optional.of(new Refusal(problems, failures));
    }

    String message() {
        return isInvalid() ? Problem.sentences(problems) : obstacles.getFirst().message();
    }

    boolean isInvalid() {
        return !problems.isEmpty();
    }

    /// Returns `status` with this refusal. Transition times come from the stored status, so that an unchanged
    /// refusal causes no write.
    RedisShardedSetStatus describe(RedisShardedSetStatus status, RedisShardedSet stored, Instant now) {
        long generation = stored.getMetadata().getGeneration();
        String message = message();
        String reason = isInvalid()
                ? Reason.SPEC_REJECTED.word()
                : obstacles.getFirst().cause().reason();
        boolean isStalled = isInvalid() || obstacles.getFirst().cause().isRefusal();
        Map<ConditionType, SetCondition> latest = new EnumMap<>(ConditionType.class);
        status.conditions().forEach(condition -> latest.put(condition.type(), condition));
        Map.of(ConditionType.READY, false, ConditionType.STALLED, isStalled, ConditionType.RECONCILING, !isStalled)
                .forEach((type, holds) -> latest.put(
                        type, new SetCondition(type, ConditionStatus.of(holds), reason, message, now, generation)));
        latest.put(
                ConditionType.ACCEPTED,
                isInvalid()
                        ? ConditionReport.refused(problems, now, generation)
                        : ConditionReport.accepted(now, generation));
        List<SetCondition> conditions = stored.getStatus().conditions();
        for (SetCondition condition : latest.values()) {
            conditions = condition.replacedIn(conditions);
        }
        return status.withSummary(generation, isInvalid() ? Phase.INVALID : Phase.BLOCKED, message, conditions);
    }
}
