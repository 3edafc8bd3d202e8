package io.redisreplicaset.operator.backup;

import static io.redisreplicaset.operator.backup.BackupFixtures.POLICY;
import static io.redisreplicaset.operator.backup.BackupFixtures.day;
import static io.redisreplicaset.operator.backup.BackupFixtures.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.desired.BackupJobs;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.SetNetworkPolicy;
import io.redisreplicaset.operator.transfer.TestKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class BackupMachineTest {
    private static final JobOutcome NO_JOB = new JobOutcome.Absent();
    private static final JobOutcome CUT = new JobOutcome.Failed("cut");

    private final RedisReplicaSetBackup backup = BackupFixtures.backup(1, BackupPhase.RUNNING);
    private Optional<RedisReplicaSet> set = Optional.of(set(POLICY, 2));
    private Instant now = day(1);

    private BackupStep step(JobOutcome job) {
        BackupStep step = new BackupMachine(backup, set, List.of(), Confinement.PER_SET, now).next(job);
        if (step instanceof BackupStep.Write write) {
            backup.setStatus(write.status());
        }
        return step;
    }

    private BackupStatus after(JobOutcome job) {
        step(job);
        return backup.getStatus();
    }

    @Test
    void a_backup_is_taken_from_the_master_only_if_no_replica_is_synced() {
        backup.setStatus(BackupStatus.NEW);
        set = Optional.of(set(POLICY, 1));
        assertThat(after(NO_JOB).node()).isEqualTo("cache-1");

        backup.setStatus(BackupStatus.NEW);
        set = Optional.of(set(POLICY, 0));
        assertThat(after(NO_JOB).node()).isEqualTo("cache-0");
    }

    @Test
    void an_attempt_is_recorded_before_its_job_is_created_and_completes_with_the_job_result() {
        backup.setStatus(BackupStatus.NEW);
        assertThat(step(NO_JOB)).isInstanceOf(BackupStep.Write.class);
        assertThat(step(NO_JOB)).isInstanceOf(BackupStep.StartSaving.class);
        assertThat(step(new JobOutcome.UnderWay(Optional.empty()))).isInstanceOf(BackupStep.Wait.class);

        BackupStatus done = after(new JobOutcome.Succeeded(new TransferResult(7, "b".repeat(64)).line()));

        assertThat(done.phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(done.path()).isEqualTo("shop/cache/20260502T030000Z-day-1-0123abcd-1.rdb");
        assertThat(done.bytes()).isEqualTo(7);
        assertThat(step(NO_JOB)).isInstanceOf(BackupStep.Rest.class);
    }

    @Test
    void a_backup_keeps_the_recipients_that_the_set_had_when_its_attempt_began() {
        String key = TestKey.generate().publicKey();
        backup.setStatus(BackupStatus.NEW);
        set = Optional.of(set("{backup: {store: {claimName: c}, encryption: {recipients: [" + key + "]}}}", 1));
        step(NO_JOB);
        set = Optional.of(set(POLICY, 1));

        BackupStatus done = after(new JobOutcome.Succeeded(new TransferResult(7, "b".repeat(64)).line()));

        assertThat(done.phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(done.recipients()).containsExactly(key);
    }

    @Test
    void a_failed_backup_is_retried_on_another_node_after_a_delay_up_to_three_attempts() {
        assertThat(after(CUT).phase()).isEqualTo(BackupPhase.PENDING);
        assertThat(step(CUT)).isInstanceOf(BackupStep.Wait.class);
        now = now.plus(BackupMachine.RETRY_DELAY);
        assertThat(after(CUT).node()).isEqualTo("cache-1");
        step(CUT);
        now = now.plus(BackupMachine.RETRY_DELAY);
        step(CUT);

        assertThat(after(CUT).phase()).isEqualTo(BackupPhase.FAILED);
        assertThat(backup.getStatus().message()).isEqualTo("Attempt 3 of 3 failed: cut");
    }

    @Test
    void a_completed_job_whose_pod_is_gone_does_not_complete_the_backup() {
        Job job = new JobBuilder()
                .withNewStatus()
                .addNewCondition()
                .withType("Complete")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build();

        assertThat(after(JobOutcome.of(job, List.of(), Optional.empty())).phase())
                .isEqualTo(BackupPhase.PENDING);
    }

    @Test
    void a_rejected_pod_of_a_backup_or_cleanup_job_is_reported_once() {
        JobOutcome refused = new JobOutcome.Refused("exceeded quota");

        for (BackupPhase phase : List.of(BackupPhase.RUNNING, BackupPhase.EXPIRING)) {
            backup.setStatus(backup.getStatus().in(phase, "", now));

            assertThat(step(refused))
                    .isInstanceOfSatisfying(
                            BackupStep.Write.class,
                            write -> assertThat(write.reason()).isPresent());
            assertThat(backup.getStatus().phase()).isEqualTo(phase);
            assertThat(backup.getStatus().message()).endsWith("exceeded quota");
            assertThat(step(refused)).isInstanceOf(BackupStep.Wait.class);
        }
    }

    @Test
    void a_backup_fails_if_its_set_is_recreated_under_the_same_name() {
        set.orElseThrow().getMetadata().setUid("another");
        step(NO_JOB);
        now = now.plus(BackupMachine.RETRY_DELAY);

        assertThat(after(NO_JOB).message()).isEqualTo("The set was deleted");
    }

    @Test
    void a_backup_of_a_missing_set_is_pending_and_fails_after_a_timeout() {
        backup.setStatus(BackupStatus.NEW);
        set = Optional.empty();
        assertThat(after(NO_JOB).phase()).isEqualTo(BackupPhase.PENDING);

        now = now.plus(BackupMachine.PENDING_TIMEOUT);

        assertThat(after(NO_JOB).phase()).isEqualTo(BackupPhase.FAILED);
    }

    @Test
    void an_expired_backup_is_deleted_only_after_its_files_are_removed() {
        backup.setStatus(
                BackupFixtures.backup(1, BackupPhase.COMPLETED).getStatus().in(BackupPhase.EXPIRING, "old", now));

        assertThat(step(NO_JOB)).isInstanceOf(BackupStep.StartRemoving.class);
        assertThat(after(CUT).message()).isEqualTo("The backup's files could not be removed: cut");
        assertThat(step(new JobOutcome.Succeeded(""))).isInstanceOf(BackupStep.Forget.class);
    }

    @Test
    void a_backup_job_pod_is_allowed_by_the_network_policy_and_selected_by_no_service() {
        Map<String, String> labels = BackupJobs.saving(backup, set.orElseThrow(), "operator:1")
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getLabels();

        assertThat(labels).doesNotContainKey(Labels.SET);
        assertThat(SetNetworkPolicy.policy(set.orElseThrow(), Optional.empty())
                        .getSpec()
                        .getIngress()
                        .getFirst()
                        .getFrom())
                .map(peer -> peer.getPodSelector().getMatchLabels())
                .anyMatch(wanted -> !wanted.isEmpty() && labels.entrySet().containsAll(wanted.entrySet()));
    }

    @Test
    void a_backup_of_an_importing_set_stays_pending_until_its_first_full_sync_is_done() {
        RedisReplicaSet own = set.orElseThrow();
        backup.setStatus(BackupStatus.NEW);

        own.setStatus(own.getStatus().toBuilder()
                .source(new SourceStatus(SourceState.FAILING, null, "a"))
                .build());
        assertThat(after(NO_JOB).phase()).isEqualTo(BackupPhase.PENDING);

        own.setStatus(own.getStatus().toBuilder()
                .source(new SourceStatus(SourceState.FAILING, 5L, "a"))
                .build());
        assertThat(after(NO_JOB).phase()).isEqualTo(BackupPhase.RUNNING);
    }
}
