package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Selects the scheduled backups to delete. Age does not matter: a completed backup is deleted only when enough newer
/// ones have completed.
///
/// An old backup is also kept while it is more than 10 times as large as every newer one that is kept. Otherwise, after
/// a FLUSHALL, valid but empty backups would push out the last useful one.
public final class Retention {
    /// How many failed backups are kept for diagnosis.
    static final int FAILED_KEPT = 3;

    private static final int SHRUNK_BY = 10;

    static final Comparator<RedisReplicaSetBackup> NEWEST_FIRST = Comparator.comparing(Retention::requestedAt)
            .thenComparing(backup -> backup.getMetadata().getName())
            .reversed();

    private Retention() {}

    /// Returns the backups that the retention policy no longer keeps.
    ///
    /// @param backups all backup resources that name this set
    public static List<RedisReplicaSetBackup> surplus(BackupSubject set, List<RedisReplicaSetBackup> backups) {
        BackupPolicy policy = set.backupPolicy();
        if (policy == null) {
            return List.of();
        }
        List<RedisReplicaSetBackup> own = backups.stream()
                .filter(backup -> Schedule.isOf(set, backup) && !BackupResult.isRestored(backup))
                .sorted(NEWEST_FIRST)
                .toList();
        return Stream.concat(
                        expired(in(BackupPhase.COMPLETED, own).toList(), policy.kept())
                                .filter(backup -> !isUnderTest(set, backup)),
                        in(BackupPhase.FAILED, own).skip(FAILED_KEPT))
                .toList();
    }

    private static boolean isUnderTest(BackupSubject set, RedisReplicaSetBackup backup) {
        RestoreTestStatus tests = switch (set) {
            case RedisReplicaSet single -> single.getStatus().restoreTest();
            case RedisShardedSet sharded -> sharded.getStatus().restoreTest();
        };
        return tests != null
                && tests.current() != null
                && backup.getMetadata()
                        .getName()
                        .equals(tests.current().target().backup());
    }

    private static Stream<RedisReplicaSetBackup> expired(List<RedisReplicaSetBackup> newestFirst, int kept) {
        long largestKeptBytes = newestFirst.stream()
                .limit(kept)
                .mapToLong(Retention::bytes)
                .max()
                .orElse(0);
        List<RedisReplicaSetBackup> toDelete = new ArrayList<>();
        for (RedisReplicaSetBackup older : newestFirst.stream().skip(kept).toList()) {
            if (bytes(older) > SHRUNK_BY * largestKeptBytes) {
                largestKeptBytes = bytes(older);
            } else {
                toDelete.add(older);
            }
        }
        return toDelete.stream();
    }

    /// Returns the time by which backups are sorted, normally the resource's creation time. A resource re-created
    /// by a tool such as Velero is newer than its data, so it uses `startedAt` instead.
    private static Instant requestedAt(RedisReplicaSetBackup backup) {
        return BackupResult.isRestored(backup)
                ? Objects.requireNonNullElse(backup.getStatus().startedAt(), Instant.EPOCH)
                : backup.created();
    }

    private static long bytes(RedisReplicaSetBackup backup) {
        return Objects.requireNonNullElse(backup.getStatus().bytes(), 0L);
    }

    private static Stream<RedisReplicaSetBackup> in(BackupPhase phase, List<RedisReplicaSetBackup> backups) {
        return backups.stream().filter(backup -> backup.getStatus().phase() == phase);
    }
}
