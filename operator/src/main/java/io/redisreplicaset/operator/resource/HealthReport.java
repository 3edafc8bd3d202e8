package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.MessageText;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.resource.Health.Finding;
import io.redisreplicaset.operator.topology.model.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Adds the obstacles and the [Health] conditions to a replica set's status, just before it is written. Pure and
/// idempotent.
public final class HealthReport {
    /// The prefix of an error message that is appended to `status.phaseReason`. The next status update searches for
    /// it to replace the old error.
    private static final String MARKER = "obstructed: ";

    private static final String SEPARATOR = "; ";

    private static final int MAX_CHARS = RedisReplicaSetStatus.MAX_PHASE_REASON_CHARS;

    private final RedisReplicaSetStatus status;
    private final List<Obstacle> obstacles;

    private HealthReport(RedisReplicaSetStatus status, List<Obstacle> failures) {
        this.status = status;
        this.obstacles = status.phase() == Phase.PAUSED ? List.of() : Health.ranked(failures);
    }

    public static RedisReplicaSetStatus describe(RedisReplicaSetStatus status, List<Obstacle> failures, Instant now) {
        HealthReport report = new HealthReport(status, failures);
        StatusBuilder next = status.toBuilder().phaseReason(report.phaseReason());
        new Health(report.obstacles, needsUser(status), report.unfinished())
                .conditions(now, status.observedGeneration())
                .forEach(next::condition);
        return next.build();
    }

    /// Whether the status shows obstacles that were found with this generation of the spec.
    public static boolean hasObstaclesFor(RedisReplicaSetStatus status, long generation) {
        return status.holds(ConditionType.OBSTRUCTED) && status.observedGeneration() == generation;
    }

    /// Like [#describe], with the obstacles that `stored` shows.
    public static RedisReplicaSetStatus keepObstacles(
            RedisReplicaSetStatus status, RedisReplicaSetStatus stored, Instant now) {
        SetCondition obstructed = stored.problem(ConditionType.OBSTRUCTED).orElseThrow();
        Optional<Finding> refusal = stored.problem(ConditionType.STALLED)
                .filter(_ -> needsUser(stored).isEmpty())
                .map(Finding::of);
        Optional<String> error = Stream.of(
                        Objects.toString(stored.phaseReason(), "").split(MARKER, 2))
                .skip(1)
                .findFirst();
        StatusBuilder next = status.toBuilder().phaseReason(phaseReason(status, error));
        new Health(List.of(), needsUser(status).or(() -> refusal), Optional.of(Finding.of(obstructed)))
                .conditions(now, status.observedGeneration())
                .forEach(each -> next.condition(each.type() == obstructed.type() ? obstructed : each));
        return next.build();
    }

    private @Nullable String phaseReason() {
        String more = obstacles.size() > 1 ? " (and " + (obstacles.size() - 1) + " more)" : "";
        return phaseReason(status, obstacles.stream().findFirst().map(first -> first.message() + more));
    }

    private static @Nullable String phaseReason(RedisReplicaSetStatus status, Optional<String> error) {
        String before = status.phaseReason();
        // If the spec is invalid, phaseReason lists the validation errors. Append nothing to them.
        if (status.phase() == Phase.INVALID) {
            return before;
        }
        String own = before == null || before.startsWith(MARKER) ? "" : before.split(SEPARATOR + MARKER, 2)[0];
        if (error.isEmpty()) {
            return before == null ? null : own;
        }
        String suffix = (own.isEmpty() ? "" : SEPARATOR) + MARKER + error.get();
        // Each part may take half of the field, and whatever the other one leaves.
        String prefix = MessageText.abbreviate(own, Math.max(MAX_CHARS / 2, MAX_CHARS - suffix.length()));
        return prefix + MessageText.abbreviate(suffix, MAX_CHARS - prefix.length());
    }

    private static Optional<Finding> needsUser(RedisReplicaSetStatus status) {
        return status.problem(ConditionType.ACCEPTED)
                .or(() -> failing(status, ConditionType.READY, Reason.UPGRADE_REQUIRED))
                .or(() -> status.problem(ConditionType.DATA_LOSS_RISK))
                .or(() -> failing(status, ConditionType.CONFIG_APPLIED, Reason.CONFIG_REJECTED))
                // The other causes of a blocked restore, such as a running backup or a store's outage, may pass.
                .or(() -> failing(status, ConditionType.RESTORED, Reason.RESTORE_BLOCKED)
                        .filter(blocked -> blocked.message().contains(Observation.Unknown.LACKS_MEMORY)))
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

    private static Optional<SetCondition> failing(RedisReplicaSetStatus status, ConditionType type, Reason reason) {
        return status.problem(type).filter(found -> found.reason().equals(reason.word()));
    }
}
