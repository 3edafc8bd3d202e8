package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.backup.BackupHealth;
import io.redisreplicaset.operator.backup.RestorePlan;
import io.redisreplicaset.operator.backup.Retention;
import io.redisreplicaset.operator.backup.Schedule;
import io.redisreplicaset.operator.backup.ScheduleCache;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.StatusWriter;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Applies one set's backup schedule and retention, and reports its backup health. Confined to the reconcile
/// thread.
public final class BackupScheduleReconciler<S extends HasMetadata & BackupSubject> {
    private final OperatorEnvironment env;
    private final InformerEventSource<RedisReplicaSetBackup, S> backupCache;
    private final StatusWriter<BackupSpec, BackupStatus, RedisReplicaSetBackup> statuses;
    private final ScheduleCache schedules = new ScheduleCache();

    public BackupScheduleReconciler(
            OperatorEnvironment env, InformerEventSource<RedisReplicaSetBackup, S> backupCache) {
        this.env = env;
        this.backupCache = backupCache;
        this.statuses = new StatusWriter<>(env, RedisReplicaSetBackup::new, BackupStatus.class);
    }

    /// Creates due backups and expires old ones. API errors are reported to `outcome` and never fail the reconcile.
    ///
    /// @return the shorter of `wait` and the time until the next scheduled backup
    public Duration reconcile(S set, Duration wait, Consumer<List<Obstacle>> outcome) {
        BackupPolicy policy = set.backupPolicy();
        if (policy == null) {
            outcome.accept(List.of());
            return wait;
        }
        Instant now = env.wallClock().instant();
        List<RedisReplicaSetBackup> backups = backupsOf(set);
        try {
            schedule(policy).flatMap(times -> times.due(set, backups, now)).ifPresent(this::create);
            // Expire only one backup per reconcile, so that a long series of API writes cannot delay a failover. This
            // write triggers another reconcile, which expires the next.
            unneeded(set, Retention.surplus(set, backups)).ifPresent(backup -> expire(backup, now));
            outcome.accept(List.of());
        } catch (KubernetesClientException refused) {
            outcome.accept(List.of(Obstacle.of(refused).during("Backups")));
        }
        return schedule(policy)
                .flatMap(times -> times.after(now))
                .map(next -> Duration.between(now, next))
                .filter(until -> until.compareTo(wait) < 0)
                .orElse(wait);
    }

    /// Returns all backups with this set's name, including those of deleted sets with the same name.
    public List<RedisReplicaSetBackup> backupsOf(S set) {
        return List.copyOf(backupCache.getSecondaryResources(set));
    }

    private void create(RedisReplicaSetBackup backup) {
        env.writeUnlessConflict("backup", env.client().resource(backup)::create);
    }

    /// Returns the first backup beyond the retention limit that no new set is being restored from.
    private Optional<RedisReplicaSetBackup> unneeded(S set, List<RedisReplicaSetBackup> surplus) {
        if (surplus.isEmpty()) {
            return Optional.empty();
        }
        List<RedisReplicaSet> sets = env.list(set, RedisReplicaSet.class, Map.of());
        return surplus.stream()
                .filter(backup -> sets.stream().noneMatch(each -> RestorePlan.needs(each, backup)))
                .findFirst();
    }

    private void expire(RedisReplicaSetBackup backup, Instant now) {
        BackupStatus expiring = backup.getStatus().in(BackupPhase.EXPIRING, "Expired by the retention policy", now);
        if (statuses.replace(backup, expiring).isPresent()) {
            env.metrics().wrote("backup");
        }
    }

    /// Returns the status with the `BackedUp` condition, or without it if there is nothing to report.
    public RedisReplicaSetStatus describe(S set, RedisReplicaSetStatus status) {
        return condition(set)
                .map(status.toBuilder()::condition)
                .orElseGet(() -> status.toBuilder().withoutCondition(ConditionType.BACKED_UP))
                .build();
    }

    /// Updates the backup metrics, and returns the `BackedUp` condition if there is one.
    public Optional<SetCondition> condition(S set) {
        BackupPolicy policy = set.backupPolicy();
        if (policy == null) {
            env.metrics().forgetBackups(SetReference.of(set));
            return Optional.empty();
        }
        BackupHealth health = BackupHealth.of(
                set, policy, schedule(policy), backupsOf(set), env.wallClock().instant());
        env.metrics().updateBackups(SetReference.of(set), health.lastGood(), health.overdueAt());
        return health.condition();
    }

    private Optional<Schedule> schedule(BackupPolicy policy) {
        return schedules.of(policy.schedule());
    }
}
