package io.redisreplicaset.operator.backup;

import static io.redisreplicaset.operator.backup.BackupFixtures.POLICY;
import static io.redisreplicaset.operator.backup.BackupFixtures.backup;
import static io.redisreplicaset.operator.backup.BackupFixtures.day;
import static io.redisreplicaset.operator.backup.BackupFixtures.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests backup resources that are restored without their status.
final class BackupResultTest {
    @Test
    void a_recreated_finished_backup_recovers_its_status_instead_of_running_again() {
        for (BackupPhase phase : List.of(BackupPhase.COMPLETED, BackupPhase.FAILED)) {
            assertThat(next(restored(1, phase))).isEqualTo(backup(1, phase).getStatus());
        }
    }

    @Test
    void the_result_annotation_is_not_written_to_a_running_or_already_annotated_backup() {
        RedisReplicaSetBackup running = backup(1, BackupPhase.RUNNING);

        assertThat(BackupResult.missing(running, running.getStatus())).isEmpty();
        assertThat(BackupResult.missing(
                        restored(1, BackupPhase.COMPLETED),
                        backup(1, BackupPhase.COMPLETED).getStatus()))
                .isEmpty();
    }

    @Test
    void a_backup_manifest_copied_under_another_name_starts_a_new_backup() {
        RedisReplicaSetBackup renamed = restored(1, BackupPhase.COMPLETED);
        renamed.getMetadata().setName("another");

        assertThat(next(renamed).phase()).isEqualTo(BackupPhase.RUNNING);
    }

    @Test
    void a_restored_backup_without_a_readable_result_fails() {
        for (Map<String, String> labels :
                List.of(Map.of(Schedule.LABEL, "earlier-set"), Map.of("velero.io/restore-name", "r"))) {
            RedisReplicaSetBackup bare = restored(1, BackupPhase.COMPLETED);
            bare.getMetadata().setAnnotations(Map.of());
            bare.getMetadata().setLabels(labels);

            assertThat(next(bare).phase()).isEqualTo(BackupPhase.FAILED);
        }
        for (String text : List.of("{", "null", "{}", "[]")) {
            RedisReplicaSetBackup damaged = restored(1, BackupPhase.COMPLETED);
            damaged.getMetadata().setAnnotations(Map.of(BackupResult.ANNOTATION, text));

            assertThat(next(damaged).message()).contains("does not run again");
        }
    }

    @Test
    void retention_ignores_a_recreated_backup_object_and_sorts_it_by_its_original_time() {
        RedisReplicaSetBackup restored = restored(1, BackupPhase.COMPLETED);
        restored.setStatus(next(restored));
        List<RedisReplicaSetBackup> all =
                List.of(restored, backup(2, BackupPhase.COMPLETED), backup(3, BackupPhase.COMPLETED));

        assertThat(Retention.surplus(set(POLICY, 2), all)).isEmpty();
        assertThat(all.stream().sorted(Retention.NEWEST_FIRST).toList().getLast())
                .isSameAs(restored);
    }

    /// Returns the backup as if it had been recreated on day 9, with a new UID and no status.
    private static RedisReplicaSetBackup restored(int day, BackupPhase phase) {
        RedisReplicaSetBackup backup = backup(day, phase);
        backup.getMetadata()
                .setAnnotations(Map.of(
                        BackupResult.ANNOTATION,
                        BackupResult.missing(backup, backup.getStatus()).orElseThrow()));
        backup.getMetadata().setUid("4567cdef-01");
        backup.getMetadata().setCreationTimestamp(day(9).toString());
        backup.setStatus(BackupStatus.NEW);
        return backup;
    }

    private static BackupStatus next(RedisReplicaSetBackup backup) {
        BackupStep step = new BackupMachine(backup, Optional.of(set(POLICY, 2)), List.of(), Confinement.PER_SET, day(9))
                .next(new JobOutcome.Absent());
        assertThat(step).isInstanceOf(BackupStep.Write.class);
        return ((BackupStep.Write) step).status();
    }
}
