package io.redisreplicaset.operator.backup;

import static io.redisreplicaset.operator.api.BackupPhase.COMPLETED;
import static io.redisreplicaset.operator.api.BackupPhase.FAILED;
import static io.redisreplicaset.operator.api.BackupPhase.RUNNING;
import static io.redisreplicaset.operator.backup.BackupFixtures.backup;
import static io.redisreplicaset.operator.backup.BackupFixtures.day;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.SetCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/// Tests the backup schedule, retention and the health condition.
final class BackupPolicyTest {
    private final RedisReplicaSet set = BackupFixtures.set(BackupFixtures.POLICY, 2);
    private final Schedule nightly = Schedule.of("0 3 * * *").orElseThrow();

    private Optional<String> due(Instant now, RedisReplicaSetBackup... backups) {
        return nightly.due(set, List.of(backups), now)
                .map(backup -> backup.getMetadata().getName());
    }

    private List<String> surplus(RedisReplicaSetBackup... backups) {
        return Retention.surplus(set, List.of(backups)).stream()
                .map(backup -> backup.getMetadata().getName())
                .toList();
    }

    private BackupHealth health(Optional<Schedule> schedule, Instant now, RedisReplicaSetBackup... backups) {
        return BackupHealth.of(set, Objects.requireNonNull(set.getSpec().backup()), schedule, List.of(backups), now);
    }

    @Test
    void the_first_scheduled_backup_is_due_immediately_and_missed_runs_collapse_into_one() {
        assertThat(due(BackupFixtures.CREATED)).contains("cache-202605011200");
        assertThat(due(day(1).minusMillis(1))).contains("cache-202605011200");
        assertThat(due(day(1))).contains("cache-202605020300");
        assertThat(due(day(9).plusSeconds(500))).contains("cache-202605100300");
    }

    @Test
    void a_scheduled_backup_inherits_the_metadata_of_its_set() {
        RedisReplicaSet labelled = BackupFixtures.set("""
                backup: {schedule: '0 3 * * *', store: {claimName: backups}}
                inheritedMetadata: {labels: {team: shop}, annotations: {cost: center}}
                """, 2);

        RedisReplicaSetBackup backup = nightly.due(labelled, List.of(), day(1)).orElseThrow();

        assertThat(backup.getMetadata().getLabels())
                .isEqualTo(Map.of("team", "shop", Schedule.LABEL, BackupFixtures.UID));
        assertThat(backup.getMetadata().getAnnotations()).containsEntry("cost", "center");
    }

    @Test
    void no_backup_is_scheduled_twice_or_while_another_runs() {
        RedisReplicaSetBackup made = backup(1, FAILED);
        made.getMetadata().setName("cache-202605020300");

        assertThat(due(day(1), made)).isEmpty();
        assertThat(due(day(1), backup(1, COMPLETED))).isEmpty();
        assertThat(due(day(2), backup(1, RUNNING))).isEmpty();
    }

    @Test
    void a_cron_expression_that_never_fires_is_invalid_and_makes_the_backup_overdue() {
        assertThat(Schedule.of("0 25 * * *")).isEmpty();
        assertThat(Schedule.of("0 0 30 2 *")).isEmpty();

        BackupHealth health = health(Optional.empty(), day(2), backup(1, COMPLETED));

        assertThat(health.condition().orElseThrow().reason()).isEqualTo("InvalidSchedule");
        assertThat(health.overdueAt()).contains(day(1));
    }

    @Test
    void retention_expires_the_oldest_completed_backups() {
        assertThat(surplus(backup(2, COMPLETED), backup(1, COMPLETED), backup(3, COMPLETED)))
                .containsExactly("day-1");
    }

    @Test
    void failed_backups_never_cause_a_completed_one_to_expire() {
        assertThat(surplus(
                        backup(1, COMPLETED),
                        backup(2, FAILED),
                        backup(3, FAILED),
                        backup(4, FAILED),
                        backup(5, FAILED),
                        backup(6, RUNNING)))
                .containsExactly("day-2");
    }

    @Test
    void retention_keeps_the_last_backup_from_before_a_set_was_emptied() {
        assertThat(surplus(sized(1, 9_000), sized(2, 9_000), sized(3, 200), sized(4, 200), sized(5, 800)))
                .containsExactly("day-3", "day-1");
        assertThat(surplus(sized(2, 9_000), sized(5, 800), sized(6, 900))).containsExactly("day-2");
    }

    @Test
    void retention_keeps_the_last_large_backup_when_later_backups_shrink_in_steps() {
        assertThat(surplus(sized(1, 900_000), sized(2, 40_000), sized(3, 200), sized(4, 200)))
                .isEmpty();
    }

    private static RedisReplicaSetBackup sized(int day, long bytes) {
        RedisReplicaSetBackup backup = backup(day, COMPLETED);
        backup.setStatus(backup.getStatus().withFile("a.rdb", bytes, "a".repeat(64)));
        return backup;
    }

    @Test
    void retention_keeps_manual_backups_and_those_of_an_earlier_set_with_the_same_name() {
        RedisReplicaSetBackup requested = backup(1, COMPLETED);
        requested.getMetadata().setLabels(Map.of());
        RedisReplicaSetBackup earlier = backup(2, COMPLETED);
        earlier.getMetadata().setLabels(Map.of(Schedule.LABEL, "another"));

        assertThat(surplus(requested, earlier, backup(3, COMPLETED), backup(4, COMPLETED)))
                .isEmpty();
    }

    @Test
    void the_backup_condition_is_true_until_a_backup_fails_or_is_overdue() {
        Optional<Schedule> schedule = Optional.of(nightly);
        Instant late = day(2).plus(Duration.ofHours(1));

        assertThat(health(schedule, day(1)).condition().orElseThrow().reason()).isEqualTo("NoBackupYet");
        assertThat(health(schedule, late, backup(1, COMPLETED))
                        .condition()
                        .orElseThrow()
                        .status())
                .isEqualTo(ConditionStatus.TRUE);
        assertThat(health(schedule, late.plusSeconds(1), backup(1, COMPLETED))
                        .condition()
                        .orElseThrow()
                        .reason())
                .isEqualTo("BackupOverdue");
        assertThat(health(schedule, day(2), backup(1, COMPLETED), backup(2, FAILED))
                        .condition()
                        .orElseThrow()
                        .message())
                .isEqualTo("The last successful backup is day-1, started at 2026-05-02T03:00:00Z. day-2: so it is");
    }

    @Test
    void without_a_schedule_there_is_no_backup_condition_until_a_backup_has_ended() {
        BackupPolicy onDemand = new BackupPolicy(BackupFixtures.STORE, null, null, null);
        Function<BackupPhase, Optional<String>> reason =
                phase -> BackupHealth.of(set, onDemand, Optional.empty(), List.of(backup(1, phase)), day(9))
                        .condition()
                        .map(SetCondition::reason);

        assertThat(reason.apply(RUNNING)).isEmpty();
        assertThat(reason.apply(COMPLETED)).contains("BackupCompleted");
        assertThat(reason.apply(FAILED)).contains("BackupFailed");
    }
}
