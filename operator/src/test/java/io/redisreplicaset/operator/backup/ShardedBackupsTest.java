package io.redisreplicaset.operator.backup;

import static io.redisreplicaset.operator.backup.BackupFixtures.backup;
import static io.redisreplicaset.operator.backup.BackupFixtures.day;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.MigrationStatus;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ShardedBackupsTest {
    private static final String BOOTSTRAP = "bootstrap: {fromBackup: {store: {claimName: b}, path: a.manifest}}";

    private final RedisShardedSet parent = SpecYaml.shardedSet(
            "cache", "{shards: 2, template: {persistence: {enabled: true, size: 1Gi}}, " + BOOTSTRAP + "}");
    private final List<RedisReplicaSet> shards = List.of(shard(0), shard(1));
    private final RedisReplicaSetBackup backup = backup(1, BackupPhase.PENDING);

    ShardedBackupsTest() {
        backup.getMetadata().getLabels().clear();
        backup.setSpec(new BackupSpec("cache", BackupFixtures.STORE));
        backup.setStatus(BackupStatus.NEW);
    }

    private RedisReplicaSet shard(int index) {
        RedisReplicaSet shard = ShardSets.set(parent, index);
        shard.setStatus(BackupFixtures.status(shard.getMetadata().getName(), 2));
        return shard;
    }

    private void start(MigrationStatus... migrations) {
        Map<String, Object> status =
                Map.of("term", 1, "slotState", "1 0,1 - - - 0 -", "migrations", List.of(migrations));
        parent.setStatus(new JsonMapper().convertValue(status, RedisShardedSetStatus.class));
    }

    private BackupStatus step(BackupSubject set, List<RedisReplicaSet> members, int minute) {
        Instant now = day(1).plus(Duration.ofMinutes(minute));
        BackupStep step = new BackupMachine(backup, Optional.of(set), members, Confinement.PER_SET, now)
                .next(new JobOutcome.Absent());
        backup.setStatus(((BackupStep.Write) step).status());
        return backup.getStatus();
    }

    @Test
    void a_sharded_backup_waits_for_all_shards_and_slot_migrations_and_retries_on_other_replicas() {
        start(new MigrationStatus(0, 1, "5", "Copying", 1));
        assertThat(step(parent, shards.subList(0, 1), 0).message()).contains("does not serve all slots");
        assertThat(step(parent, shards, 0).message()).contains("migrations have not finished");

        start();
        assertThat(step(parent, shards, 0).shardNodes()).containsExactly("cache-s0-2", "cache-s1-2");
        assertThat(BackupNames.path(backup, 1)).endsWith("-1.manifest");
        assertThat(step(parent, List.of(shard(0), shard(2)), 0).message()).contains("a shard was added or removed");
        assertThat(step(parent, shards, 1).shardNodes()).containsExactly("cache-s0-1", "cache-s1-1");
    }

    @Test
    void a_backup_that_names_a_shard_instead_of_its_sharded_set_is_rejected() {
        assertThat(step(shards.getFirst(), List.of(), 0).message()).contains("expected the sharded set cache");
        assertThat(backup.getStatus().phase()).isEqualTo(BackupPhase.FAILED);
    }

    @Test
    void resharding_is_suspended_only_while_a_backup_is_under_way() {
        ShardingIntent allowed = ShardingIntent.even(2, ShardingIntent.Migrations.ALLOWED);
        ShardingIntent cancelled = ShardingIntent.even(2, ShardingIntent.Migrations.CANCELLED);

        assertThat(ShardedBackups.intent(allowed, List.of(backup)).migrations())
                .isEqualTo(ShardingIntent.Migrations.SUSPENDED);
        assertThat(ShardedBackups.intent(cancelled, List.of(backup))).isEqualTo(cancelled);
        assertThat(ShardedBackups.intent(allowed, List.of(backup(1, BackupPhase.FAILED))))
                .isEqualTo(allowed);
    }

    @Test
    void only_shards_created_before_the_first_slot_assignment_are_restored_from_the_backup() {
        assertThat(plan(shard(1)))
                .isInstanceOfSatisfying(
                        RestorePlan.From.class,
                        from -> assertThat(from.source().shard()).contains(1));
        start();
        assertThat(plan(shard(1))).isEqualTo(new RestorePlan.Nothing());
    }

    @Test
    void a_backup_is_restored_only_into_its_own_kind_of_set() {
        String single = "{shard: {of: cache, index: 0}, " + BOOTSTRAP.replace(".manifest", ".rdb") + "}";

        assertThat(plan(SpecYaml.set("cache", BOOTSTRAP))).asString().contains("into a RedisShardedSet");
        assertThat(plan(SpecYaml.set("cache-s0", single))).asString().contains("spec.adopt");
    }

    @Test
    void restored_shards_are_never_combined_with_retained_volumes() {
        ShardedRestore restore = new ShardedRestore(parent, shards, shards);
        assertThat(restore.conflict()).isEmpty();

        shards.getLast().getMetadata().setAnnotations(Map.of(RedisReplicaSet.SET_ID, "earlier"));
        assertThat(restore.conflict().orElseThrow()).startsWith("cache-s1 has the PVCs of an earlier set");
        assertThat(restore.condition(false, day(1)).map(SetCondition::reason)).contains("RestoreBlocked");

        shards.getFirst().getMetadata().setAnnotations(Map.of(RedisReplicaSet.SET_ID, "earlier"));
        assertThat(restore.conflict()).isEmpty();
        assertThat(restore.condition(true, day(1)).map(SetCondition::reason)).contains("RestoreSkipped");
    }

    @Test
    void a_restore_does_not_complete_with_a_shard_that_has_lost_its_data() {
        RedisReplicaSet emptied = shards.getLast();
        LastDataLossStatus loss = new LastDataLossStatus(2, "all pods were lost", day(1));
        emptied.setStatus(emptied.getStatus().toBuilder().lastDataLoss(loss).build());

        ShardedRestore restore = new ShardedRestore(parent, shards, shards);
        assertThat(restore.conflict().orElseThrow()).startsWith("cache-s1 lost data");
        assertThat(restore.condition(false, day(1)).map(SetCondition::reason)).contains("RestoreBlocked");
    }

    private void restored(int index, String path, Reason stage, String warning) {
        RedisReplicaSet shard = shards.get(index);
        shard.setStatus(shard.getStatus().toBuilder()
                .origin(new OriginStatus(OriginKind.BACKUP, path, "id:1", day(1), 5L, warning, "a.manifest"))
                .condition(RestoreReport.condition(parent, stage, "", day(1)))
                .build());
    }

    @Test
    void shards_of_different_backups_are_never_combined() {
        restored(0, "a.manifest", Reason.RESTORE_COMPLETED, "");
        restored(1, "b.manifest", Reason.RESTORE_COMPLETED, "");

        assertThat(new ShardedRestore(parent, shards, shards).conflict().orElseThrow())
                .contains("[a.manifest, b.manifest]");
    }

    @Test
    void a_restore_completes_with_the_keys_and_warnings_of_all_shards_even_after_the_first_round() {
        restored(0, "a.manifest", Reason.RESTORE_COMPLETED, "");
        restored(1, "a.manifest", Reason.RESTORE_STARTED, "");
        ShardedRestore restore = new ShardedRestore(parent, shards, shards);
        SetCondition counting = restore.condition(true, day(1)).orElseThrow();
        assertThat(counting.holds()).isFalse();
        assertThat(restore.origin(true)).isEmpty();
        start();
        parent.setStatus(parent.getStatus().withSummary(1, Phase.RUNNING, "", List.of(counting)));

        restored(1, "a.manifest", Reason.RESTORE_COMPLETED, "Keys were evicted.");

        assertThat(restore.origin(true))
                .contains(new OriginStatus(
                        OriginKind.BACKUP,
                        "a.manifest",
                        "",
                        day(1),
                        10L,
                        "cache-s1: Keys were evicted.",
                        "a.manifest"));
        assertThat(restore.condition(true, day(1)).map(SetCondition::reason)).contains("RestoreCompleted");
    }

    private static RestorePlan plan(RedisReplicaSet set) {
        return RestorePlan.of(set, set.getStatus(), _ -> Optional.empty());
    }
}
