package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.Obstacles;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.SetStore;
import io.redisreplicaset.operator.resource.HealthReport;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Writes one replica set's status, and adds the rejection of its spec, its obstacles and the health conditions. The
/// reconcile and the [FailoverGuard] use it concurrently.
final class SetStatusWriter {
    private static final String RECONCILING = "reconciling";
    /// A step may have no result for ever, as during an election that waits for the user.
    static final Duration MAX_INCONCLUSIVE = Duration.ofSeconds(30);

    final SetStore<RedisReplicaSetSpec, RedisReplicaSetStatus, RedisReplicaSet> store;
    final Obstacles obstacles;
    private final OperatorEnvironment env;
    private final Runnable wake;
    private volatile Optional<SpecRejection> rejection = Optional.empty();
    /// A new leader knows no obstacles, so those in the status stay until it has run every step that could find them.
    private volatile boolean keepsStoredObstacles = true;

    private volatile Optional<Instant> firstReconcileAt = Optional.empty();

    SetStatusWriter(RedisReplicaSet set, OperatorEnvironment env, Runnable wake) {
        this.env = env;
        this.wake = wake;
        this.store = new SetStore<>(env, set, RedisReplicaSet::new, RedisReplicaSetStatus.class);
        this.obstacles = new Obstacles(env.steadyClock(), this::emitFailure, wake);
    }

    private void emitFailure(String message) {
        if (!store.isGone()) {
            env.emit(stored(), Reason.RECONCILE_FAILED, message);
        }
    }

    RedisReplicaSet stored() {
        return store.latest();
    }

    /// Sets or clears the rejection that every status shows.
    void reject(Optional<SpecRejection> latest) {
        rejection = latest;
    }

    boolean isRejected() {
        return rejection.isPresent();
    }

    /// Writes a status with a new failover record; empty if the resource has changed since it was read.
    Optional<RedisReplicaSet> replace(RedisReplicaSet read, RedisReplicaSetStatus status) {
        return store.replace(read, complete(status, read.getStatus()));
    }

    /// Updates the status, and the metrics that follow from it.
    void report(RedisReplicaSet wanted, Phase phase, UnaryOperator<RedisReplicaSetStatus> change) {
        store.update(stored -> complete(change.apply(stored), stored));
        // Report the phase Blocked even if the spec is also invalid, so that the alert for a missing master keeps
        // firing.
        Phase shown = isRejected() && phase != Phase.BLOCKED ? Phase.INVALID : phase;
        env.metrics()
                .update(
                        SetReference.of(wanted),
                        new OperatorMetrics.SetFigures(shown, wanted.getSpec().replicas(), stored().getStatus()));
    }

    private RedisReplicaSetStatus complete(RedisReplicaSetStatus status, RedisReplicaSetStatus stored) {
        Instant now = env.wallClock().instant();
        RedisReplicaSetStatus next =
                rejection.map(why -> why.describe(status, stored, now)).orElse(status);
        return keepsStoredObstacles && HealthReport.hasObstaclesFor(stored, next.observedGeneration())
                ? HealthReport.keepObstacles(next, stored, now)
                : HealthReport.describe(next, obstacles.current(), now);
    }

    /// Reports a failed reconcile in an Event and in the status, unless the replica set was deleted meanwhile. If
    /// the API server did not answer, no status update is attempted.
    void reconcileFailed(RedisReplicaSet wanted, RuntimeException failure) {
        // The later steps may never run, so this failure must not wait for them.
        keepsStoredObstacles = false;
        Obstacles.Source reconcile = obstacles.source(RECONCILING);
        List<Obstacle> why = List.of(Obstacle.of(failure));
        if (failure instanceof KubernetesClientException unanswered && unanswered.getCode() <= 0) {
            reconcile.record(why);
            return;
        }
        try {
            // Read first, so that a deleted set gets no Event.
            store.read();
            reconcile.record(why);
            store.update(stored -> complete(creatingIfNew(wanted, stored), stored));
        } catch (KubernetesClientException | IllegalStateException unwritable) {
            reconcile.record(why);
        }
    }

    private static RedisReplicaSetStatus creatingIfNew(RedisReplicaSet wanted, RedisReplicaSetStatus status) {
        return status.epoch() == 0 && status.phase() != Phase.INVALID
                ? status.toBuilder()
                        .observedGeneration(wanted.getMetadata().getGeneration())
                        .phase(Phase.CREATING)
                        .build()
                : status;
    }

    /// @param isConclusive false if a step has put off the work that would find its obstacles
    void reconcileSucceeded(boolean isConclusive) {
        obstacles.source(RECONCILING).end(List.of());
        Instant now = env.steadyClock().instant();
        Instant first = firstReconcileAt.orElse(now);
        firstReconcileAt = Optional.of(first);
        boolean isOverdue = now.isAfter(first.plus(MAX_INCONCLUSIVE));
        if (keepsStoredObstacles && (isOverdue || (isConclusive && !obstacles.awaitsFirstResult()))) {
            keepsStoredObstacles = false;
            stored().getStatus().problem(ConditionType.OBSTRUCTED).ifPresent(_ -> wake.run());
        }
    }

    /// Leaves the obstacles to the operator that leads.
    void standBy() {
        obstacles.clear();
        keepsStoredObstacles = true;
        firstReconcileAt = Optional.empty();
    }

    /// Drops all obstacles, because no operator works on the set.
    void clearObstacles() {
        obstacles.clear();
        keepsStoredObstacles = false;
    }
}
