package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.backup.BackupHealth;
import io.redisreplicaset.operator.backup.RestorePlan;
import io.redisreplicaset.operator.backup.Retention;
import io.redisreplicaset.operator.backup.Schedule;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Keeps the schedule and the retention of one set, and tells how well it is backed up. Belongs to the thread that
/// reconciles the set.
final class BackupCare {
    private final Cluster cluster;

    // Reading an expression costs more than a whole pass at rest.
    private @Nullable String cron;
    private Optional<Schedule> schedule = Optional.empty();

    BackupCare(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Never ends the pass: a set is looked after whatever becomes of its backups.
    ///
    /// @return that wait, or the shorter one until the schedule's next time
    Duration tend(RedisReplicaSet set, Duration wait, Obstacles.Source outcome) {
        BackupPolicy policy = set.getSpec().backup();
        if (policy == null) {
            outcome.end(List.of());
            return wait;
        }
        Instant now = cluster.wallClock().instant();
        List<RedisReplicaSetBackup> backups = cluster.backups().of(set);
        try {
            schedule(policy).flatMap(times -> times.due(set, backups, now)).ifPresent(this::create);
            // One in a pass, which a failover may be waiting behind. Its change brings the next pass.
            unneeded(set, Retention.surplus(set, backups)).ifPresent(backup -> expire(backup, now));
            outcome.end(List.of());
        } catch (KubernetesClientException refused) {
            outcome.end(List.of("Backups: " + PlainReason.of(refused)));
        }
        return schedule(policy)
                .flatMap(times -> times.after(now))
                .map(next -> Duration.between(now, next))
                .filter(until -> until.compareTo(wait) < 0)
                .orElse(wait);
    }

    private void create(RedisReplicaSetBackup backup) {
        if (BackupReconciler.unlessAnotherWasFaster(
                () -> cluster.client().resource(backup).create())) {
            cluster.metrics().wrote("backup");
        }
    }

    /// The first of them that no new set is being restored from.
    private Optional<RedisReplicaSetBackup> unneeded(RedisReplicaSet set, List<RedisReplicaSetBackup> surplus) {
        if (surplus.isEmpty()) {
            return Optional.empty();
        }
        List<RedisReplicaSet> sets = cluster.client()
                .resources(RedisReplicaSet.class)
                .inNamespace(set.getMetadata().getNamespace())
                .list()
                .getItems();
        return surplus.stream()
                .filter(backup -> sets.stream().noneMatch(each -> RestorePlan.needs(each, backup)))
                .findFirst();
    }

    private void expire(RedisReplicaSetBackup backup, Instant now) {
        BackupStatus expiring = backup.getStatus().in(BackupPhase.EXPIRING, "Enough later backups are kept", now);
        if (BackupReconciler.replaceStatus(cluster.client(), backup, expiring)) {
            cluster.metrics().wrote("backup");
        }
    }

    /// The status with the condition `BackedUp`, where the set has `spec.backup`.
    RedisReplicaSetStatus describe(RedisReplicaSet set, RedisReplicaSetStatus status) {
        BackupPolicy policy = set.getSpec().backup();
        if (policy == null) {
            cluster.metrics().backups().forget(SetReference.of(set));
            return status.toBuilder().withoutCondition(ConditionType.BACKED_UP).build();
        }
        BackupHealth health = BackupHealth.of(
                set,
                policy,
                schedule(policy),
                cluster.backups().of(set),
                cluster.wallClock().instant());
        cluster.metrics().backups().saw(SetReference.of(set), health.lastGood(), health.overdueAt());
        return status.toBuilder().condition(health.condition()).build();
    }

    private Optional<Schedule> schedule(BackupPolicy policy) {
        if (!Objects.equals(policy.schedule(), cron)) {
            cron = policy.schedule();
            schedule = Optional.ofNullable(cron).flatMap(Schedule::of);
        }
        return schedule;
    }
}
