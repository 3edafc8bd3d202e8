package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.StoreKind;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The names of a backup's files and Jobs. Each includes part of the backup's UID, so a copy of the resource, in any
/// cluster, cannot overwrite or delete the original's files.
public final class BackupNames {
    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    public static final String ARCHIVE_PREFIX = "archive-";

    private static final int UID_CHARS = 8;
    private static final String MANIFEST_SUFFIX = ".manifest";

    /// Keeps the Job name within 63 characters, because it is used as a label value.
    private static final int JOB_STEM_CHARS = 46;

    private BackupNames() {}

    /// `<prefix>/<namespace>/<set>/<time>-<name>-<uid>-<attempt>.rdb`: a listing shows the newest last. For a sharded
    /// set it is the path of the manifest.
    public static String path(RedisReplicaSetBackup backup, int attempt) {
        return prefix(backup.getStatus().store()) + backup.getMetadata().getNamespace() + "/"
                + backup.getSpec().setName() + "/" + SECOND.format(backup.created()) + "-"
                + backup.getMetadata().getName() + "-" + uid(backup) + "-" + attempt
                + (backup.getStatus().shardNodes().isEmpty() ? ".rdb" : MANIFEST_SUFFIX);
    }

    /// `<prefix>/<namespace>/<set>/archive-<uid>`: a set of the same name, in any cluster, has another archive.
    public static String archive(ObjectMeta set, BackupStore store) {
        return prefix(store) + set.getNamespace() + "/" + set.getName() + "/" + ARCHIVE_PREFIX
                + set.getUid().substring(0, UID_CHARS);
    }

    private static String prefix(@Nullable BackupStore store) {
        return Optional.ofNullable(store)
                .map(BackupStore::kind)
                .map(StoreKind::prefix)
                .map(directory -> directory + "/")
                .orElse("");
    }

    /// Whether the path names the backup of a sharded set.
    public static boolean isManifest(String path) {
        return path.endsWith(MANIFEST_SUFFIX);
    }

    /// Returns the name of the backup's current Job: the latest attempt, or the deletion if the backup is expiring.
    public static String job(RedisReplicaSetBackup backup) {
        String name = backup.getMetadata().getName().replace('.', '-');
        BackupStatus status = backup.getStatus();
        return name.substring(0, Math.min(name.length(), JOB_STEM_CHARS)) + "-" + uid(backup) + "-"
                + (status.phase() == BackupPhase.EXPIRING ? "remove" : String.valueOf(status.attempts()));
    }

    private static String uid(RedisReplicaSetBackup backup) {
        return backup.getMetadata().getUid().substring(0, UID_CHARS);
    }
}
