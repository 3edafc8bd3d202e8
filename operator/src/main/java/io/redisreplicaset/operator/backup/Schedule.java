package io.redisreplicaset.operator.backup;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.desired.UserMetadata;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// The times at which a set is backed up. A backup is named after its time, so there is nothing to remember: two
/// operators make the same one, and of the times that were missed only the last is made up for.
public final class Schedule {
    /// On a backup: the UID of the set whose schedule made it. Retention touches no backup without it.
    public static final String LABEL = RedisReplicaSet.GROUP + "/scheduled-by";

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyyMMddHHmm").withZone(ZoneOffset.UTC);

    private final ExecutionTime times;

    private Schedule(ExecutionTime times) {
        this.times = times;
    }

    /// Empty where the text is no cron expression, or names a day that never comes.
    public static Optional<Schedule> of(String cron) {
        try {
            CronParser parser = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
            return Optional.of(new Schedule(ExecutionTime.forCron(parser.parse(cron))))
                    .filter(schedule -> schedule.after(Instant.EPOCH).isPresent());
        } catch (RuntimeException _) {
            // Whatever the library makes of a user's text: the pass that asks also carries out failovers.
            return Optional.empty();
        }
    }

    public Optional<Instant> after(Instant moment) {
        return times.nextExecution(utc(moment)).map(ZonedDateTime::toInstant);
    }

    /// The backup that is to be made now. None while another one of the schedule is under way, or the set has no master
    /// to ask.
    ///
    /// @param backups all that name the set
    public Optional<RedisReplicaSetBackup> due(RedisReplicaSet set, List<RedisReplicaSetBackup> backups, Instant now) {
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
        if (isTaken || set.getStatus().master() == null || set.getSpec().hibernated()) {
            return Optional.empty();
        }
        ObjectMeta metadata = UserMetadata.inherited(set.getSpec())
                .withName(name)
                .withNamespace(set.getMetadata().getNamespace())
                .addToLabels(LABEL, set.getMetadata().getUid())
                .build();
        return Optional.of(RedisReplicaSetBackup.of(metadata, set.getMetadata().getName()));
    }

    /// Not of an earlier set of the name: the backups of a set that was made anew, and is empty, push out none of
    /// those.
    static boolean isOf(RedisReplicaSet set, RedisReplicaSetBackup backup) {
        return set.getMetadata()
                .getUid()
                .equals(backup.getMetadata().getLabels().get(LABEL));
    }

    private static boolean isUnderWay(RedisReplicaSetBackup backup) {
        BackupPhase phase = backup.getStatus().phase();
        return phase == null || phase == BackupPhase.PENDING || phase == BackupPhase.RUNNING;
    }

    private static ZonedDateTime utc(Instant moment) {
        return moment.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC);
    }
}
