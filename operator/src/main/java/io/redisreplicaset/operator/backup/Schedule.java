package io.redisreplicaset.operator.backup;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.UserMetadata;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// The cron schedule of backups. It keeps no state: each backup is named after its scheduled time, so even two
/// operators cannot create it twice. If several runs were missed, only the latest is made up.
public final class Schedule {
    /// Label on a scheduled backup, with the set's UID as its value. Retention ignores backups without it.
    public static final String LABEL = RedisReplicaSet.GROUP + "/scheduled-by";

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyyMMddHHmm").withZone(ZoneOffset.UTC);

    private final ExecutionTime times;

    private Schedule(ExecutionTime times) {
        this.times = times;
    }

    /// Parses a cron expression. Returns empty if it is invalid or never fires.
    public static Optional<Schedule> of(String cron) {
        try {
            CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
            return Optional.of(new Schedule(ExecutionTime.forCron(parser.parse(cron))))
                    .filter(schedule -> schedule.after(Instant.EPOCH).isPresent());
        } catch (RuntimeException _) {
            // Treat any parser exception as an invalid schedule. A bad cron expression must not abort the reconcile,
            // which also handles failovers.
            return Optional.empty();
        }
    }

    /// Explains why [#of] has refused an expression.
    public static String refusal(String cron) {
        return "expected a cron expression that fires, such as '0 4 * * *', with a minute (0-59), hour (0-23), day"
                + " (1-31), month (1-12) and weekday (0-7), got '" + cron + "'";
    }

    public Optional<Instant> after(Instant moment) {
        return times.nextExecution(utc(moment)).map(ZonedDateTime::toInstant);
    }

    /// Returns the backup to create now. Empty while another scheduled backup is in progress or there is no master.
    ///
    /// @param backups all backups that refer to the set
    public Optional<RedisReplicaSetBackup> due(BackupSubject set, List<RedisReplicaSetBackup> backups, Instant now) {
        Instant created = Instant.parse(set.getMetadata().getCreationTimestamp());
        Instant time = times.lastExecution(utc(now).plusSeconds(1))
                .map(ZonedDateTime::toInstant)
                .filter(created::isBefore)
                .orElse(created);
        String name = set.getMetadata().getName() + "-" + MINUTE.format(time);
        boolean isTaken = backups.stream()
                .anyMatch(backup -> backup.getMetadata().getName().equals(name)
                        || (isOf(set, backup)
                                && (isUnderWay(backup) || !backup.created().isBefore(time))));
        if (isTaken || !hasStarted(set) || set.nodeSpec().hibernated()) {
            return Optional.empty();
        }
        ObjectMeta metadata = UserMetadata.inherited(set.nodeSpec())
                .withName(name)
                .withNamespace(set.getMetadata().getNamespace())
                .addToLabels(LABEL, set.getMetadata().getUid())
                .build();
        return Optional.of(RedisReplicaSetBackup.of(metadata, set.getMetadata().getName()));
    }

    /// Whether this set's schedule created the backup. Compares UIDs, so that a re-created, empty set
    /// does not expire its predecessor's backups.
    static boolean isOf(BackupSubject set, RedisReplicaSetBackup backup) {
        return set.getMetadata()
                .getUid()
                .equals(backup.getMetadata().getLabels().get(LABEL));
    }

    private static boolean hasStarted(BackupSubject set) {
        return switch (set) {
            case RedisReplicaSet single -> single.getStatus().master() != null;
            case RedisShardedSet sharded -> !ShardedBackups.members(sharded).isEmpty();
        };
    }

    static boolean isUnderWay(RedisReplicaSetBackup backup) {
        BackupPhase phase = backup.getStatus().phase();
        return phase == null || phase == BackupPhase.PENDING || phase == BackupPhase.RUNNING;
    }

    private static ZonedDateTime utc(Instant moment) {
        return moment.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC);
    }
}
