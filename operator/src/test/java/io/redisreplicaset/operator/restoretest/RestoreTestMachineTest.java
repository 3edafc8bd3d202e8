package io.redisreplicaset.operator.restoretest;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RestoreTestResult;
import io.redisreplicaset.operator.api.RestoreTestRun;
import io.redisreplicaset.operator.api.RestoreTestRun.Loaded;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SpecRules;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.backup.Retention;
import io.redisreplicaset.operator.backup.Schedule;
import io.redisreplicaset.operator.desired.BackupNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class RestoreTestMachineTest {
    private static final String UID = "0123abcd-set";
    private static final BackupStore STORE = new BackupStore(null, "backups");
    private static final String DAILY = "restoreTest: {schedule: '0 5 * * *'}";
    private static final Observation NOTHING = new Observation.Pending();
    private static final JobState PASSED =
            new JobState.Passed(new Loaded(7, 30, List.of("KeyCount", "SnapshotDigest")));

    private final List<RedisReplicaSetBackup> backups = new ArrayList<>();
    private final List<Reason> events = new ArrayList<>();
    private Instant now = Instant.parse("2026-05-01T12:00:00Z");
    private String policy = DAILY;
    private boolean isHibernated;
    private Map<String, String> annotations = Map.of();
    private RestoreTestStatus status = RestoreTestStatus.EMPTY;
    private @Nullable ArchiveStatus archive;

    private RedisReplicaSet set() {
        RedisReplicaSet set = SpecYaml.set(
                "cache", "{hibernated: " + isHibernated + ", backup: {store: {claimName: backups}, " + policy + "}}");
        set.setMetadata(new ObjectMetaBuilder()
                .withName("cache")
                .withNamespace("shop")
                .withUid(UID)
                .withGeneration(1L)
                .withAnnotations(annotations)
                .build());
        set.setStatus(RedisReplicaSetStatus.empty().toBuilder()
                .restoreTest(status)
                .archive(archive)
                .build());
        return set;
    }

    private TestedSet tested() {
        return TestedSet.of(set(), set().getStatus(), backups).orElseThrow();
    }

    private Optional<Schedule> schedule() {
        return Optional.ofNullable(tested().spec().schedule()).flatMap(Schedule::of);
    }

    /// Each step builds a new machine from the stored status, as a restarted operator would.
    private void step(Duration later, Observation seen) {
        now = now.plus(later);
        RestoreTestStatus next = new RestoreTestMachine(tested(), schedule(), now).next(seen);
        RestoreTestHealth.events(status, next).forEach(event -> events.add(event.reason()));
        status = next;
    }

    private void step(Observation seen) {
        step(Duration.ofSeconds(1), seen);
    }

    private void step(JobState job) {
        step(new Observation.Jobs(Map.of(0, job)));
    }

    private String condition() {
        SetCondition condition = new RestoreTestHealth(tested(), schedule(), status).condition(now);
        return condition.status() + " " + condition.reason();
    }

    private RestoreTestRun current() {
        return Objects.requireNonNull(status.current());
    }

    private RestoreTestRun last() {
        return Objects.requireNonNull(status.last());
    }

    private void addBackup(String name, String setUid, BackupStore store, BackupPhase phase) {
        now = now.plusSeconds(1);
        RedisReplicaSetBackup backup = RedisReplicaSetBackup.of(
                new ObjectMetaBuilder()
                        .withName(name)
                        .withCreationTimestamp(now.toString())
                        .addToLabels(Schedule.LABEL, UID)
                        .build(),
                "cache");
        backup.setStatus(BackupStatus.NEW
                .withNextAttempt(setUid, "cache-1", store, now)
                .in(phase, "", now)
                .withFile(name + ".rdb", 3, "a".repeat(64)));
        backups.add(backup);
    }

    private void startOnBackup() {
        addBackup("monday", UID, STORE, BackupPhase.COMPLETED);
        step(NOTHING);
    }

    private void archiveSpans(Instant from, Instant to) {
        ArchiveStatus files = ArchiveStatus.at(STORE, BackupNames.archive(set().getMetadata(), STORE));
        archive = new ArchiveStatus(
                files.path(), files.location(), 0L, List.of(new ArchiveStatus.WindowStatus(from, to)), List.of());
    }

    private void startOnArchive() {
        policy = "archive: {retentionHours: 1}, " + DAILY;
        archiveSpans(now.minusSeconds(60), now);
        step(NOTHING);
    }

    @Test
    void nothing_to_test_is_neither_a_failure_nor_a_success_until_a_scheduled_test_is_missed() {
        step(NOTHING);
        assertThat(status.current()).isNull();
        assertThat(condition()).isEqualTo("UNKNOWN NotTestedYet");

        step(Duration.ofHours(18), NOTHING);
        assertThat(condition()).isEqualTo("FALSE RestoreTestOverdue");
        assertThat(status.failure()).isNull();
        assertThat(events).isEmpty();
    }

    @Test
    void the_newest_completed_backup_of_this_set_in_its_own_store_is_tested() {
        addBackup("older", UID, STORE, BackupPhase.COMPLETED);
        addBackup("wanted", UID, STORE, BackupPhase.COMPLETED);
        addBackup("of-a-namesake", "other", STORE, BackupPhase.COMPLETED);
        addBackup("elsewhere", UID, new BackupStore(null, "other"), BackupPhase.COMPLETED);
        addBackup("expiring", UID, STORE, BackupPhase.EXPIRING);
        step(NOTHING);
        step(PASSED);

        assertThat(last().message())
                .isEqualTo("Restored the backup wanted in 30 s: 7 keys, compared by KeyCount, SnapshotDigest");
        assertThat(status.lastPassedAt()).isEqualTo(now);
        assertThat(status.restoreSeconds()).isEqualTo(30);
        assertThat(condition()).isEqualTo("TRUE RestoreTestPassed");
        assertThat(events).containsExactly(Reason.RESTORE_TEST_STARTED, Reason.RESTORE_TEST_PASSED);
    }

    @Test
    void tests_that_become_due_during_a_test_are_made_up_once_after_it() {
        startOnBackup();
        String first = current().id();
        annotations = Map.of(TestedSet.ANNOTATION, "now");
        step(Duration.ofDays(3), NOTHING);
        assertThat(current().id()).isEqualTo(first);

        step(PASSED);
        step(NOTHING);
        assertThat(current().id()).isNotEqualTo(first);
        step(PASSED);
        step(Duration.ofHours(1), NOTHING);
        assertThat(status.current()).isNull();
    }

    @Test
    void a_request_waits_for_a_backup_and_runs_once() {
        policy = "restoreTest: {}";
        annotations = Map.of(TestedSet.ANNOTATION, "now");
        step(NOTHING);
        startOnBackup();
        step(PASSED);
        step(Duration.ofDays(400), NOTHING);

        assertThat(events).containsExactly(Reason.RESTORE_TEST_STARTED, Reason.RESTORE_TEST_PASSED);
        assertThat(condition()).isEqualTo("TRUE RestoreTestPassed");
    }

    @Test
    void a_failure_stands_through_an_inconclusive_test_until_one_passes() {
        startOnBackup();
        step(new JobState.Failed("it differs"));
        step(Duration.ofDays(1), NOTHING);
        step(new JobState.Aborted("evicted"));
        assertThat(last().result()).isEqualTo(RestoreTestResult.INCONCLUSIVE);
        assertThat(status.failure()).endsWith("it differs");
        assertThat(condition()).isEqualTo("FALSE RestoreTestFailed");

        step(Duration.ofDays(1), NOTHING);
        step(PASSED);
        assertThat(condition()).isEqualTo("TRUE RestoreTestPassed");
    }

    @Test
    void a_timeout_names_what_kept_the_pod_from_starting() {
        startOnBackup();
        step(new JobState.Running("0/3 nodes are available"));
        step(new JobState.TimedOut());

        assertThat(status.failure()).contains("timeoutSeconds", "0/3 nodes are available");
    }

    @Test
    void a_job_that_the_api_server_refuses_is_retried_until_the_timeout() {
        startOnBackup();
        step(new Observation.Refused("forbidden"));
        assertThat(current().message()).endsWith("forbidden");

        step(Duration.ofHours(1), new Observation.Refused("forbidden"));
        assertThat(last().result()).isEqualTo(RestoreTestResult.INCONCLUSIVE);
    }

    @Test
    void retention_keeps_the_backup_under_test_and_its_deletion_by_a_user_is_no_failure() {
        policy = "keep: 1, " + DAILY;
        startOnBackup();
        addBackup("tuesday", UID, STORE, BackupPhase.COMPLETED);
        assertThat(Retention.surplus(set(), backups)).isEmpty();

        RedisReplicaSetBackup deleted = backups.removeFirst();
        step(new JobState.Failed("the store has no monday.rdb"));
        assertThat(last().result()).isEqualTo(RestoreTestResult.INCONCLUSIVE);
        assertThat(status.failure()).isNull();

        backups.add(deleted);
        assertThat(Retention.surplus(set(), backups)).containsExactly(deleted);
    }

    @Test
    void an_edited_schedule_is_not_overdue_for_the_past_and_a_removed_one_lets_the_test_finish() {
        policy = "restoreTest: {schedule: '0 5 1 1 *'}";
        startOnBackup();
        step(PASSED);
        step(Duration.ofDays(30), NOTHING);

        policy = DAILY;
        step(NOTHING);
        assertThat(status.current()).isNotNull();
        assertThat(condition()).isEqualTo("TRUE RestoreTestPassed");

        policy = "restoreTest: {}";
        step(PASSED);
        step(Duration.ofDays(30), NOTHING);
        assertThat(status.current()).isNull();
        assertThat(condition()).isEqualTo("TRUE RestoreTestPassed");
    }

    @Test
    void a_hibernated_set_starts_no_scheduled_test_and_is_not_overdue() {
        isHibernated = true;
        startOnBackup();
        step(Duration.ofDays(9), NOTHING);

        assertThat(status.current()).isNull();
        assertThat(condition()).isEqualTo("UNKNOWN NotTestedYet");
    }

    @Test
    void a_schedule_that_never_fires_is_reported_and_overdue() {
        policy = "restoreTest: {schedule: '0 25 * * *'}";
        startOnBackup();

        assertThat(condition()).isEqualTo("FALSE InvalidSchedule");
        assertThat(new RestoreTestHealth(tested(), schedule(), status).overdueAt())
                .contains(now);
    }

    @Test
    void the_point_of_an_archive_follows_the_digest_of_the_master() {
        startOnArchive();
        Instant recordedAt = now;
        step(NOTHING);
        step(new Observation.Recorded(Optional.of(recordedAt)));
        assertThat(tested().runningShards(current())).isEmpty();

        archiveSpans(now.minusSeconds(60), now);
        Instant end = now;
        step(new Observation.Recorded(Optional.of(recordedAt)));
        assertThat(tested().source(current().target(), 0).orElseThrow().options())
                .contains("--time=" + end);
    }

    @Test
    void an_archive_that_gets_no_digest_is_tested_without_one() {
        startOnArchive();
        step(RestoreTestMachine.MAX_RECORDING.plusSeconds(1), NOTHING);

        assertThat(tested().runningShards(current())).containsExactly(0);
    }

    @Test
    void a_point_that_is_lost_fails_the_test_but_one_that_has_expired_does_not() {
        startOnArchive();
        step(new Observation.Recorded(Optional.empty()));
        RestoreTestStatus running = status;
        archiveSpans(now, now);
        step(new JobState.Failed("a segment is damaged"));
        assertThat(last().result()).isEqualTo(RestoreTestResult.FAILED);

        status = running;
        now = now.plus(Duration.ofHours(2));
        step(new JobState.Failed("before the beginning of the archive"));
        assertThat(last().result()).isEqualTo(RestoreTestResult.INCONCLUSIVE);
    }

    @Test
    void shards_run_a_few_at_a_time_and_the_result_claims_only_what_holds_for_all() {
        policy = "restoreTest: {schedule: '0 5 * * *', parallelism: 2}";
        startOnBackup();
        status = status.withCurrent(new RestoreTestRun(now, current().target(), null, List.of(0, 1, 4), null, "", now));
        assertThat(tested().runningShards(current())).containsExactly(0, 1);

        step(new Observation.Jobs(Map.of(0, new JobState.Running(""), 1, PASSED)));
        assertThat(tested().runningShards(current())).containsExactly(0, 4);

        JobState older = new JobState.Passed(new Loaded(3, 50, List.of("KeyCount")));
        JobState withoutSlots = new JobState.Passed(new Loaded(0, 1, List.of()));
        step(new Observation.Jobs(Map.of(0, older, 4, withoutSlots)));
        assertThat(last().loaded()).isEqualTo(new Loaded(10, 50, List.of("KeyCount")));
    }

    @Test
    void a_job_that_compared_nothing_does_not_pass() {
        startOnBackup();
        step(new JobState.Passed(new Loaded(0, 1, List.of())));

        assertThat(last().result()).isEqualTo(RestoreTestResult.INCONCLUSIVE);
    }

    @Test
    void invalid_settings_are_named() {
        policy = "restoreTest: {source: Archive, parallelism: 0, timeoutSeconds: 1, schedule: daily}";

        assertThat(SpecRules.problems(set().getSpec(), null).toString())
                .contains(
                        "restoreTest.source",
                        "restoreTest.parallelism",
                        "restoreTest.timeoutSeconds",
                        "restoreTest.schedule");
    }
}
