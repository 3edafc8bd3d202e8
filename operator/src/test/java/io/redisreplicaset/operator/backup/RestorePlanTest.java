package io.redisreplicaset.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.DecryptionSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.desired.SetIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RestorePlanTest {
    private final RedisReplicaSet set = BackupFixtures.set("{bootstrap: {fromBackup: {name: day-1}}}", 0);
    private final RedisReplicaSetBackup good = BackupFixtures.backup(1, BackupPhase.COMPLETED);

    private RestorePlan plan(Optional<RedisReplicaSetBackup> backup) {
        return RestorePlan.of(set, set.getStatus(), _ -> backup);
    }

    @Test
    void a_restore_uses_the_checksum_of_a_completed_backup_and_waits_for_an_incomplete_one() {
        assertThat(plan(Optional.of(good)))
                .isEqualTo(new RestorePlan.From(new RestoreContainer.Source(
                        BackupFixtures.STORE, "a.rdb", Optional.of("a".repeat(64)), Optional.empty())));
        assertThat(plan(Optional.of(BackupFixtures.backup(1, BackupPhase.FAILED))))
                .isInstanceOf(RestorePlan.Waiting.class);
        assertThat(plan(Optional.empty())).isInstanceOf(RestorePlan.Waiting.class);
        assertThat(RestorePlan.needs(set, good)).isTrue();
    }

    @Test
    void an_encrypted_backup_waits_for_a_secret_and_names_its_keys() {
        good.setStatus(good.getStatus().encryptedFor(List.of("age1old", "age1new")));
        assertThat(plan(Optional.of(good)))
                .isInstanceOfSatisfying(
                        RestorePlan.Waiting.class,
                        waiting -> assertThat(waiting.why())
                                .contains("encrypted for age1old or age1new", "spec.bootstrap.decryption.secretName"));

        set.setSpec(BackupFixtures.set("{bootstrap: {fromBackup: {name: day-1}, decryption: {secretName: age}}}", 0)
                .getSpec());

        assertThat(plan(Optional.of(good)))
                .isInstanceOfSatisfying(
                        RestorePlan.From.class,
                        from -> assertThat(from.source().decryption()).contains(new DecryptionSpec("age")));
    }

    @Test
    void an_initialized_set_no_longer_needs_its_bootstrap_backup() {
        set.setStatus(set.getStatus().toBuilder().rootEpoch(1).build());

        assertThat(plan(Optional.empty())).isEqualTo(new RestorePlan.Nothing());
        assertThat(RestorePlan.needs(set, good)).isFalse();
    }

    @Test
    void a_set_that_inherits_volumes_is_not_restored() {
        set.getMetadata().setAnnotations(Map.of(SetIdentity.ANNOTATION, "earlier"));
        assertThat(plan(Optional.of(good))).as("without volumes").isInstanceOf(RestorePlan.From.class);

        set.setSpec(BackupFixtures.set(
                        "{bootstrap: {fromBackup: {name: day-1}}, persistence: {enabled: true, size: 1Gi}}", 0)
                .getSpec());

        assertThat(plan(Optional.of(good))).isEqualTo(new RestorePlan.Nothing());
    }
}
