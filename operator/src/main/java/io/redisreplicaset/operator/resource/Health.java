package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.failure.Obstacle;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Derives `Obstructed`, `Stalled` and `Reconciling` for every kind of set. kstatus and the Argo CD health check read
/// them. Pure.
///
/// @param obstacles the operator's actions that fail or hang
/// @param needsUser another problem that only the user can solve
/// @param unfinished why the set does not match its spec yet
public record Health(List<Obstacle> obstacles, Optional<Finding> needsUser, Optional<Finding> unfinished) {
    /// The reason and message of a condition.
    public record Finding(String reason, String message) {
        public static Finding of(SetCondition condition) {
            return new Finding(condition.reason(), condition.message());
        }

        public SetCondition as(ConditionType type, boolean holds, Instant now, long generation) {
            return SetCondition.of(type, holds, reason, message, now, generation);
        }
    }

    private static final Finding NO_OBSTACLE = new Finding("NoObstacle", "No action of the operator fails or hangs");
    private static final Finding NOT_STALLED = new Finding("NotStalled", "No user action is required");
    private static final Finding IDLE = new Finding("Idle", "No change is under way");

    public Health {
        obstacles = ranked(obstacles);
    }

    /// Returns the distinct obstacles in the order of their causes.
    static List<Obstacle> ranked(List<Obstacle> obstacles) {
        return obstacles.stream()
                .distinct()
                .sorted(Comparator.comparing(Obstacle::cause))
                .toList();
    }

    public List<SetCondition> conditions(Instant now, long generation) {
        Optional<Finding> obstructed = obstructed();
        Optional<Finding> stalled = stalled();
        Optional<Finding> reconciling = obstructed.or(() -> unfinished).filter(_ -> stalled.isEmpty());
        return List.of(
                obstructed.orElse(NO_OBSTACLE).as(ConditionType.OBSTRUCTED, obstructed.isPresent(), now, generation),
                stalled.orElse(NOT_STALLED).as(ConditionType.STALLED, stalled.isPresent(), now, generation),
                reconciling.orElse(IDLE).as(ConditionType.RECONCILING, reconciling.isPresent(), now, generation));
    }

    public Optional<Finding> obstructed() {
        String all = obstacles.stream().map(Obstacle::message).collect(Collectors.joining("; "));
        return obstacles.stream()
                .findFirst()
                .map(first -> new Finding(first.cause().reason(), all));
    }

    /// Only problems that need user action count, because Flux fails a deployment as soon as it sees `Stalled`.
    public Optional<Finding> stalled() {
        return needsUser.or(() -> obstacles.stream()
                .filter(obstacle -> obstacle.cause().isRefusal())
                .findFirst()
                .map(refusal -> new Finding(refusal.cause().reason(), refusal.message())));
    }
}
