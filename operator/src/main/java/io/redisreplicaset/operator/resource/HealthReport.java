package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.SteadyState;
import io.redisreplicaset.operator.failure.Obstacle;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Adds the operator's failing operations to a status, just before it is written. Also summarizes all conditions in
/// `Stalled` and `Reconciling`, which kstatus and the Argo CD health check read. Pure and idempotent.
public final class HealthReport {
    /// The prefix of an error message that is appended to `status.phaseReason`. The next status update searches for
    /// it to replace the old error.
    private static final String MARKER = "obstructed: ";

    private static final String SEPARATOR = "; ";

    /// The existing `phaseReason` is cut to this length before an error message is appended, so that the result
    /// fits the field's length limit.
    private static final int MAX_PREFIX_CHARS = 300;

    private record Finding(String reason, String message) {
        static Finding of(SetCondition condition) {
            return new Finding(condition.reason(), condition.message());
        }

        static Finding of(Obstacle obstacle) {
            return new Finding(obstacle.cause().reason(), obstacle.message());
        }
    }

    private final RedisReplicaSetStatus status;
    private final List<Obstacle> obstacles;
    private final Instant now;

    private HealthReport(RedisReplicaSetStatus status, List<Obstacle> failures, Instant now) {
        this.status = status;
        this.now = now;
        this.obstacles = failures.stream()
                .filter(_ -> status.phase() != Phase.PAUSED)
                .distinct()
                .sorted(Comparator.comparing(Obstacle::cause))
                .toList();
    }

    public static RedisReplicaSetStatus describe(RedisReplicaSetStatus status, List<Obstacle> failures, Instant now) {
        return new HealthReport(status, failures, now).describe();
    }

    private RedisReplicaSetStatus describe() {
        Optional<Finding> obstructed = obstructed();
        Optional<Finding> stalled = stalled();
        Optional<Finding> reconciling = stalled.isPresent() || status.phase() == Phase.PAUSED
                ? Optional.empty()
                : obstructed.or(this::unfinished);
        return status.toBuilder()
                .phaseReason(phaseReason())
                .condition(condition(
                        ConditionType.OBSTRUCTED, obstructed, "NoObstacle", "No action of the operator fails or hangs"))
                .condition(condition(ConditionType.STALLED, stalled, "NotStalled", "No user action is required"))
                .condition(condition(ConditionType.RECONCILING, reconciling, "Idle", "No change is under way"))
                .build();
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

    private Optional<Finding> obstructed() {
        if (obstacles.isEmpty()) {
            return Optional.empty();
        }
        String all = obstacles.stream().map(Obstacle::message).collect(Collectors.joining(SEPARATOR));
        return Optional.of(new Finding(obstacles.getFirst().cause().reason(), all));
    }

    /// Returns the problem that sets the `Stalled` condition, if any. Only problems that need user action count,
    /// because Flux fails a deployment as soon as it sees `Stalled`.
    private Optional<Finding> stalled() {
        if (status.phase() == Phase.PAUSED) {
            return Optional.empty();
        }
        return find(ConditionType.ACCEPTED, ConditionStatus.FALSE)
                .or(() -> failing(ConditionType.READY, Reason.UPGRADE_REQUIRED))
                .or(() -> find(ConditionType.DATA_LOSS_RISK, ConditionStatus.TRUE))
                .or(() -> failing(ConditionType.CONFIG_APPLIED, Reason.CONFIG_REJECTED))
                .or(() -> obstacles.stream()
                        .filter(obstacle -> obstacle.cause().isRefusal())
                        .findFirst()
                        .map(Finding::of));
    }

    private Optional<Finding> unfinished() {
        Phase phase = Objects.requireNonNullElse(status.phase(), Phase.CREATING);
        if (phase == Phase.HIBERNATED) {
            return Optional.empty();
        }
        if (!SteadyState.holds(status)) {
            return Optional.of(new Finding(phase.word(), Objects.toString(phaseReason(), "")));
        }
        if (status.updatedReplicas() < status.replicas()) {
            String count = status.updatedReplicas() + " of " + status.replicas() + " pods are up to date";
            return Optional.of(new Finding(Phase.UPDATING.word(), count));
        }
        return find(ConditionType.READY, ConditionStatus.FALSE)
                .or(() -> find(ConditionType.PROGRESSING, ConditionStatus.TRUE))
                .or(() -> find(ConditionType.CONFIG_APPLIED, ConditionStatus.FALSE));
    }

    private Optional<Finding> failing(ConditionType type, Reason reason) {
        return find(type, ConditionStatus.FALSE).filter(found -> found.reason().equals(reason.word()));
    }

    private Optional<Finding> find(ConditionType type, ConditionStatus value) {
        return status.conditions().stream()
                .filter(condition -> condition.type() == type && condition.status() == value)
                .findFirst()
                .map(Finding::of);
    }

    private SetCondition condition(ConditionType type, Optional<Finding> finding, String reason, String message) {
        Finding shown = finding.orElseGet(() -> new Finding(reason, message));
        return new SetCondition(
                type,
                ConditionStatus.of(finding.isPresent()),
                shown.reason(),
                shown.message(),
                now,
                status.observedGeneration());
    }
}
