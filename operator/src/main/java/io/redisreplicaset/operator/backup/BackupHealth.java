package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.SetCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The `BackedUp` condition and alerting timestamps of a set with `spec.backup`.
///
/// @param condition empty while no backup is scheduled and none has ended, as in a set that only keeps an archive
/// @param lastGood when the newest completed backup started
/// @param overdueAt when the next successful backup becomes overdue; empty without a schedule
public record BackupHealth(Optional<SetCondition> condition, Optional<Instant> lastGood, Optional<Instant> overdueAt) {
    /// Evaluates whether a set's backups succeed on time.
    ///
    /// @param schedule the parsed `spec.backup.schedule`; empty if it is missing or invalid
    /// @param backups all backup resources that name this set
    public static BackupHealth of(
            BackupSubject set,
            BackupPolicy policy,
            Optional<Schedule> schedule,
            List<RedisReplicaSetBackup> backups,
            Instant now) {
        List<RedisReplicaSetBackup> own = backups.stream()
                .filter(backup -> Schedule.isOf(set, backup)
                        || set.getMetadata().getUid().equals(backup.getStatus().setUid()))
                .sorted(Retention.NEWEST_FIRST)
                .toList();
        Optional<RedisReplicaSetBackup> good = newest(own, Set.of(BackupPhase.COMPLETED));
        Optional<Instant> lastGood = good.map(backup -> backup.getStatus().startedAt());
        Instant since = lastGood.orElseGet(() -> Instant.parse(set.getMetadata().getCreationTimestamp()));
        boolean isUnreadable = policy.schedule() != null && schedule.isEmpty();
        Optional<Instant> overdueAt = isUnreadable
                ? Optional.of(since)
                : schedule.flatMap(times -> lastGood.isEmpty() ? Optional.of(since) : times.after(since))
                        .map(due -> due.plus(BackupPolicy.timeout(policy)));
        Optional<RedisReplicaSetBackup> failed = newest(own, Set.of(BackupPhase.COMPLETED, BackupPhase.FAILED))
                .filter(backup -> backup.getStatus().phase() == BackupPhase.FAILED);
        if (policy.schedule() == null && good.isEmpty() && failed.isEmpty()) {
            return new BackupHealth(Optional.empty(), lastGood, overdueAt);
        }
        String last = good.map(backup ->
                        "The last successful backup is " + backup.getMetadata().getName() + ", started at " + since)
                .orElse("There is no successful backup");
        Verdict verdict;
        if (isUnreadable) {
            verdict = new Verdict(
                    "InvalidSchedule",
                    "spec.backup.schedule: " + Schedule.refusal(String.valueOf(policy.schedule())) + ". " + last);
        } else if (failed.isPresent()) {
            verdict = new Verdict(
                    Reason.BACKUP_FAILED.word(),
                    last + ". " + failed.get().getMetadata().getName() + ": "
                            + failed.get().getStatus().message());
        } else if (good.isEmpty()) {
            verdict = new Verdict("NoBackupYet", last);
        } else {
            verdict = new Verdict(
                    overdueAt.filter(now::isAfter).isPresent() ? "BackupOverdue" : Reason.BACKUP_COMPLETED.word(),
                    last);
        }
        return new BackupHealth(Optional.of(verdict.condition(set, now)), lastGood, overdueAt);
    }

    private static Optional<RedisReplicaSetBackup> newest(List<RedisReplicaSetBackup> sorted, Set<BackupPhase> phases) {
        return sorted.stream()
                .filter(backup -> backup.getStatus().phase() != null
                        && phases.contains(backup.getStatus().phase()))
                .findFirst();
    }

    private record Verdict(String reason, String message) {
        SetCondition condition(BackupSubject set, Instant now) {
            return SetCondition.of(
                    ConditionType.BACKED_UP,
                    reason.equals(Reason.BACKUP_COMPLETED.word()),
                    reason,
                    message,
                    now.truncatedTo(ChronoUnit.SECONDS),
                    set.getMetadata().getGeneration());
        }
    }
}
