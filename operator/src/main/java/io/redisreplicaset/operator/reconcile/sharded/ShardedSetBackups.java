package io.redisreplicaset.operator.reconcile.sharded;

import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.backup.ShardedBackups;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.backup.BackupScheduleReconciler;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Applies one sharded set's backup schedule and retention. Confined to the reconcile thread.
final class ShardedSetBackups {
    /// The longest delay before a failed write is retried, or an overdue backup is reported.
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final BackupScheduleReconciler<RedisShardedSet> schedule;
    private List<Obstacle> failures = List.of();

    ShardedSetBackups(ShardedContext cluster) {
        this.clock = cluster.env().steadyClock();
        this.schedule = new BackupScheduleReconciler<>(cluster.env(), cluster.backups());
    }

    /// Returns the latest time for the next call.
    Instant reconcile(RedisShardedSet set, boolean isValid) {
        failures = List.of();
        Duration wait = isValid && !set.getSpec().template().paused()
                ? schedule.reconcile(set, MAX_WAIT, latest -> failures = latest)
                : MAX_WAIT;
        return clock.instant().plus(wait);
    }

    List<Obstacle> failures() {
        return failures;
    }

    ShardingIntent intent(RedisShardedSet set, ShardingIntent wanted) {
        return ShardedBackups.intent(wanted, schedule.backupsOf(set));
    }

    /// Returns `BackedUp`, unless `spec.backup` is unset.
    List<SetCondition> conditions(RedisShardedSet set) {
        return schedule.condition(set).stream().toList();
    }
}
