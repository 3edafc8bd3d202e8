package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.failover.FailoverStep;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.FailoverFigures;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// Compares the persisted failover state before and after an update, to detect for metrics that a failover or
/// switchover has completed or was aborted. Pure.
final class AttemptEnd {
    private AttemptEnd() {}

    /// Returns the metrics for a failover that succeeded late: the operator saw the new master only after it had
    /// ended the failover. Empty if `step` records no such promotion.
    static Optional<FailoverFigures> afterClosing(SetRecord before, FailoverStep step) {
        return step.actions().stream()
                .filter(Action.SaveRecord.class::isInstance)
                .map(Action.SaveRecord.class::cast)
                .filter(save -> before.attempt().isEmpty() && save.record().failovers() > before.failovers())
                .map(save -> figures(save.reportedKind(), true, save.record().lastFailover()))
                .findFirst();
    }

    static Optional<FailoverFigures> between(SetRecord before, SetRecord after) {
        Optional<Attempt> open = before.attempt();
        boolean hasEnded = open.isPresent()
                && !open.map(Attempt::epoch).equals(after.attempt().map(Attempt::epoch));
        if (!hasEnded) {
            return Optional.empty();
        }
        Attempt attempt = open.get();
        boolean isCompleted = after.master()
                .filter(master -> master.epoch() == attempt.epoch())
                .isPresent();
        // A replica set elects a master when it resumes from hibernation. Count that as a first start (bootstrap), so
        // that it does not fire failover alerts.
        boolean isWaking = attempt.kind().replacesMaster() && !attempt.replacesMaster();
        Optional<LastFailover> times =
                isCompleted && attempt.replacesMaster() ? after.lastFailover() : Optional.empty();
        return Optional.of(figures(isWaking ? FailoverKind.BOOTSTRAP : attempt.kind(), isCompleted, times));
    }

    private static FailoverFigures figures(FailoverKind kind, boolean isCompleted, Optional<LastFailover> times) {
        return new FailoverFigures(
                kind.name().toLowerCase(Locale.ROOT),
                isCompleted ? "completed" : "aborted",
                Duration.ofMillis(times.map(LastFailover::detectMillis).orElse(0L)),
                Duration.ofMillis(times.map(LastFailover::totalMillis).orElse(0L)));
    }
}
