package io.redisreplicaset.operator.backup;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SpecYaml;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/// Builds sets and backups as the API server would store them.
final class BackupFixtures {
    static final Instant CREATED = Instant.parse("2026-05-01T12:00:30Z");
    static final String UID = "uid-of-the-set";
    static final BackupStore STORE = new BackupStore(null, "backups");
    static final String POLICY = "{backup: {schedule: '0 3 * * *', keep: 2, store: {claimName: backups}}}";

    private BackupFixtures() {}

    /// Returns a set with master `cache-0` and the given number of synced replicas.
    static RedisReplicaSet set(String spec, int replicas) {
        RedisReplicaSet set = SpecYaml.set("cache", spec);
        set.setMetadata(new ObjectMetaBuilder()
                .withName("cache")
                .withNamespace("shop")
                .withUid(UID)
                .withGeneration(1L)
                .withCreationTimestamp(CREATED.toString())
                .build());
        set.setStatus(status("cache", replicas));
        return set;
    }

    static RedisReplicaSetStatus status(String name, int replicas) {
        List<DataNodeStatus> nodes = IntStream.rangeClosed(0, 2)
                .mapToObj(i -> new DataNodeStatus(
                        name + "-" + i,
                        i == 0 ? NodeRole.MASTER : NodeRole.REPLICA,
                        null,
                        true,
                        i <= replicas ? LinkStatus.UP : LinkStatus.DOWN,
                        true,
                        null,
                        null,
                        null))
                .toList();
        return RedisReplicaSetStatus.empty().toBuilder()
                .master(name + "-0")
                .nodes(nodes)
                .build();
    }

    static Instant day(int number) {
        return Instant.parse("2026-05-01T03:00:00Z").plus(Duration.ofDays(number));
    }

    /// Returns the scheduled backup of that day, after its first attempt.
    static RedisReplicaSetBackup backup(int day, BackupPhase phase) {
        RedisReplicaSetBackup backup = RedisReplicaSetBackup.of(
                new ObjectMetaBuilder()
                        .withName("day-" + day)
                        .withNamespace("shop")
                        .withUid("0123abcd-ef")
                        .withCreationTimestamp(day(day).toString())
                        .addToLabels(Schedule.LABEL, UID)
                        .build(),
                "cache");
        BackupStatus status = BackupStatus.NEW
                .withNextAttempt(UID, "cache-2", STORE, day(day))
                .in(phase, "so it is", day(day));
        backup.setStatus(phase == BackupPhase.COMPLETED ? status.withFile("a.rdb", 3, "a".repeat(64)) : status);
        return backup;
    }
}
