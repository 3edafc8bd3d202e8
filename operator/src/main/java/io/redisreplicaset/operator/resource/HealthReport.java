package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.resource.Health.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Adds the obstacles and the [Health] conditions to a replica set's status, just before it is written. Pure and
/// idempotent.
public final class HealthReport {
    /// The prefix of an error message that is appended to `status.phaseReason`. The next status update searches for
    /// it to replace the old error.
    private static final String MARKER = "obstructed: ";

    private static final String SEPARATOR = "; ";

    /// The existing `phaseReason` is cut to this length before an error message is appended, so that the result
    /// fits the field's length limit.
    private static final int MAX_PREFIX_CHARS = 300;

    private final RedisReplicaSetStatus status;
    private final List<Obstacle> obstacles;

    private HealthReport(RedisReplicaSetStatus status, List<Obstacle> failures) {
        this.status = status;
        this.obstacles = status.phase() == Phase.PAUSED ? List.of() : Health.ranked(failures);
    }

    public static RedisReplicaSetStatus describe(RedisReplicaSetStatus status, List<Obstacle> failures, Instant now) {
        HealthReport report = new HealthReport(status, failures);
        StatusBuilder next = status.toBuilder().phaseReason(report.phaseReason());
        new Health(report.obstacles, report.needsUser(), report.unfinished())
                .conditions(now, status.observedGeneration())
                .forEach(next::condition);
        return next.build();
    }

    private @Nullable String phaseReason() {
        String before = status.phaseReason();
        // If the spec is invalid, phaseReason lists the validation errors. Append nothing to them.
        if (status.phase() == Phase.INVALID) {
            return before;
        }
        String own = before == null || before.startsWith(MARKER) ? "" : before.split(SEPARATOR + MARKER, 2)[0];
        if (obstacles.isEmpty()) {
            return before == null ? null : own;
        }
        String prefix = own.isEmpty() ? "" : own.substring(0, Math.min(own.length(), MAX_PREFIX_CHARS)) + SEPARATOR;
        String more = obstacles.size() > 1 ? " (and " + (obstacles.size() - 1) + " more)" : "";
        return prefix + MARKER + obstacles.getFirst().message() + more;
    }

    private Optional<Finding> needsUser() {
        return status.problem(ConditionType.ACCEPTED)
                .or(() -> failing(ConditionType.READY, Reason.UPGRADE_REQUIRED))
                .or(() -> status.problem(ConditionType.DATA_LOSS_RISK))
                .or(() -> failing(ConditionType.CONFIG_APPLIED, Reason.CONFIG_REJECTED))
                .filter(_ -> status.phase() != Phase.PAUSED)
                .map(Finding::of);
    }

    private Optional<Finding> unfinished() {
        Phase phase = Objects.requireNonNullElse(status.phase(), Phase.CREATING);
        if (phase == Phase.HIBERNATED || phase == Phase.PAUSED) {
            return Optional.empty();
        }
        if (!SteadyState.holds(status)) {
            return Optional.of(new Finding(phase.word(), Objects.toString(phaseReason(), "")));
        }
        if (status.updatedReplicas() < status.replicas()) {
            String count = status.updatedReplicas() + " of " + status.replicas() + " pods are up to date";
            return Optional.of(new Finding(Phase.UPDATING.word(), count));
        }
        return status.problem(ConditionType.READY)
                .or(() -> status.condition(ConditionType.PROGRESSING).filter(SetCondition::holds))
                .or(() -> status.problem(ConditionType.CONFIG_APPLIED))
                .map(Finding::of);
    }

    private Optional<SetCondition> failing(ConditionType type, Reason reason) {
        return status.problem(type).filter(found -> found.reason().equals(reason.word()));
    }
}
