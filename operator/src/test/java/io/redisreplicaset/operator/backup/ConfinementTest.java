package io.redisreplicaset.operator.backup;

import static io.redisreplicaset.operator.backup.BackupFixtures.day;
import static io.redisreplicaset.operator.backup.BackupFixtures.set;
import static io.redisreplicaset.operator.backup.Confinement.ALL_SETS;
import static io.redisreplicaset.operator.backup.Confinement.PER_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.MetadataSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.ShardSets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ConfinementTest {
    private static final String OPEN = "{backup: {store: {claimName: backups}}}";
    private static final String CONFINED = "{backup: {confined: true, store: {claimName: backups}}}";
    private static final BackupStore OTHER = new BackupStore(null, "other");

    private final RedisReplicaSetBackup backup = BackupFixtures.backup(1, BackupPhase.PENDING);

    ConfinementTest() {
        backup.getMetadata().getLabels().clear();
        backup.setStatus(BackupStatus.NEW);
    }

    private BackupStep step(Confinement confinement, @Nullable BackupSubject set) {
        BackupStep step = new BackupMachine(backup, Optional.ofNullable(set), List.of(), confinement, day(1))
                .next(new JobOutcome.Absent());
        if (step instanceof BackupStep.Write write) {
            backup.setStatus(write.status());
        }
        return step;
    }

    private String outcome(Confinement confinement, BackupSubject set, BackupSpec spec) {
        backup.setSpec(spec);
        backup.setStatus(BackupStatus.NEW);
        step(confinement, set);
        return backup.getStatus().phase() + " " + backup.getStatus().message();
    }

    @Test
    void another_store_is_refused_only_if_the_set_or_the_operator_asks_for_it() {
        BackupSpec elsewhere = new BackupSpec("cache", OTHER);

        assertThat(outcome(PER_SET, set(OPEN, 2), elsewhere)).startsWith("RUNNING");
        assertThat(outcome(PER_SET, set(CONFINED, 2), elsewhere))
                .startsWith("FAILED")
                .contains("spec.backup.confined");
        assertThat(outcome(ALL_SETS, set(CONFINED.replace("true", "false"), 2), elsewhere))
                .startsWith("FAILED")
                .contains("backups.confined");
        assertThat(outcome(ALL_SETS, set("{}", 2), elsewhere))
                .startsWith("FAILED")
                .contains("which has none");
    }

    @Test
    void the_own_store_works_whether_it_is_named_or_left_out_as_a_schedule_does() {
        assertThat(outcome(ALL_SETS, set(OPEN, 2), new BackupSpec("cache", BackupFixtures.STORE)))
                .startsWith("RUNNING");
        assertThat(outcome(ALL_SETS, set(OPEN, 2), new BackupSpec("cache", null)))
                .startsWith("RUNNING");
        assertThat(step(ALL_SETS, set(OPEN, 2))).isInstanceOf(BackupStep.StartSaving.class);
    }

    @Test
    void the_own_bucket_with_another_account_or_endpoint_is_refused() {
        String spec = "{backup: {confined: true, store: {s3: {bucket: b, serviceAccountName: %s}}}}";
        for (String changed :
                List.of("admin", "own, stsEndpoint: 'http://127.0.0.1:1'", "own, proxy: 'http://127.0.0.1:1'")) {
            BackupStore store = Objects.requireNonNull(
                            set(spec.formatted(changed), 2).backupPolicy())
                    .store();

            assertThat(outcome(PER_SET, set(spec.formatted("own"), 2), new BackupSpec("cache", store)))
                    .startsWith("FAILED");
        }
    }

    @Test
    void pod_metadata_of_the_backup_is_refused() {
        MetadataSpec role = new MetadataSpec(Map.of(), Map.of("example.com/role", "admin"));

        assertThat(outcome(PER_SET, set(CONFINED, 2), new BackupSpec("cache", null, role)))
                .startsWith("FAILED spec.jobMetadata");
    }

    @Test
    void a_sharded_set_is_confined_also_through_the_name_of_a_shard() {
        RedisShardedSet parent =
                SpecYaml.shardedSet("cache", "{shards: 2, backup: {confined: true, store: {claimName: backups}}}");
        RedisReplicaSet shard = ShardSets.set(parent, 0);
        shard.setStatus(BackupFixtures.status("cache-s0", 2));

        assertThat(outcome(PER_SET, parent, new BackupSpec("cache", OTHER))).startsWith("FAILED store");
        assertThat(outcome(PER_SET, shard, new BackupSpec("cache-s0", OTHER))).startsWith("FAILED spec.setName");
    }

    @Test
    void a_begun_backup_gets_no_job_once_its_set_is_confined() {
        assertThat(outcome(PER_SET, set(OPEN, 2), new BackupSpec("cache", OTHER)))
                .startsWith("RUNNING");

        step(PER_SET, set(CONFINED, 2));

        assertThat(backup.getStatus().phase()).isEqualTo(BackupPhase.FAILED);
    }

    @Test
    void a_deletion_job_runs_only_for_the_own_store() {
        backup.setStatus(expiringIn(BackupFixtures.STORE));
        assertThat(step(PER_SET, set(CONFINED, 2))).isInstanceOf(BackupStep.StartRemoving.class);
        assertThat(step(ALL_SETS, null)).isInstanceOf(BackupStep.Write.class);

        backup.setStatus(expiringIn(OTHER));
        assertThat(step(PER_SET, set(OPEN, 2))).isInstanceOf(BackupStep.StartRemoving.class);
        step(PER_SET, set(CONFINED, 2));
        assertThat(backup.getStatus().message()).contains("could not be removed", "Delete the files yourself");
        assertThat(step(PER_SET, set(CONFINED, 2))).isInstanceOf(BackupStep.Wait.class);
    }

    @Test
    void a_result_annotation_with_an_impossible_number_of_attempts_is_not_adopted() {
        String result = BackupResult.missing(backup, expiringIn(OTHER).in(BackupPhase.FAILED, "", day(1)))
                .orElseThrow();
        backup.getMetadata()
                .setAnnotations(
                        Map.of(BackupResult.ANNOTATION, result.replace("\"attempts\":1", "\"attempts\":2000000000")));

        step(PER_SET, set(OPEN, 2));

        assertThat(backup.getStatus().attempts()).isZero();
        assertThat(backup.getStatus().message()).contains("without a readable annotation");
    }

    private static BackupStatus expiringIn(BackupStore store) {
        return BackupStatus.NEW
                .withNextAttempt(BackupFixtures.UID, "cache-2", store, day(1))
                .in(BackupPhase.EXPIRING, "", day(1));
    }
}
