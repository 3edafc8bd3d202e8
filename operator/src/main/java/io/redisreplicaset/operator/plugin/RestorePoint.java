package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import java.util.Objects;

/// The data that `restore` was asked for, resolved so that it means the same data at any later time. Pure.
///
/// @param path the backup's file or the archive's directory
/// @param description names the data for the user
record RestorePoint(BootstrapSpec bootstrap, String path, String description) {
    private static final String MANIFEST_SUFFIX = ".manifest";

    static RestorePoint of(RedisReplicaSetBackup backup, TargetSet target) throws PluginException {
        String name = backup.getMetadata().getName();
        BackupStatus status = backup.getStatus();
        String path = status.path();
        if (status.phase() != BackupPhase.COMPLETED || path == null) {
            throw new PluginException("the backup " + name + " has not completed. " + status.message());
        }
        boolean isSharded = path.endsWith(MANIFEST_SUFFIX);
        if (isSharded != target instanceof TargetSet.Sharded) {
            throw new PluginException("the backup " + name + " is of " + (isSharded ? "a" : "no")
                    + " sharded set, so it does not fit the "
                    + target.resource().getKind() + " " + target.name());
        }
        return new RestorePoint(
                new BootstrapSpec(new BackupChoice(name, null, null, null)),
                path,
                "the backup " + name + " of " + backup.getSpec().setName() + ", taken at " + status.startedAt());
    }

    /// Tells this data from any other, including that of a later backup with the same name.
    String identity() {
        return bootstrap.request() + " in " + path;
    }

    /// The option that selects this data at any later time, which `--latest` does not.
    String option() {
        ArchiveChoice archive = bootstrap.fromArchive();
        if (archive == null) {
            return "--backup=" + Objects.requireNonNull(bootstrap.fromBackup()).name();
        }
        return archive.flush()
                .map("--before-flush="::concat)
                .orElseGet(() -> "--time=" + archive.time().orElseThrow());
    }

    /// Whether a set was created for this point, and has not restored another file of the same backup name.
    boolean isRequestedBy(TargetSet set) {
        OriginStatus origin = set.status().origin();
        return bootstrap.equals(set.bootstrap()) && (origin == null || isRecordedIn(origin));
    }

    boolean isRecordedIn(OriginStatus origin) {
        return origin.isRestore()
                && origin.request().equals(bootstrap.request())
                && (origin.from().equals(path) || origin.from().startsWith(path + "/"));
    }
}
