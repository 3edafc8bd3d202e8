package io.redisreplicaset.operator.plugin;

import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.DecryptionSpec;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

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

    /// Returns the point with the Secret that decrypts it.
    ///
    /// @param recipients those of the backup, or those of the archive's new files
    RestorePoint decryptedWith(Optional<String> secret, List<String> recipients) throws PluginException {
        if (secret.isEmpty() && !recipients.isEmpty()) {
            String keys = String.join(" or ", recipients);
            throw new PluginException((bootstrap.fromArchive() == null
                            ? description + " is encrypted for " + keys
                            : "the archive is now encrypted for " + keys
                                    + ", and an earlier time needs the key of that time")
                    + ". Name a Secret with the private key: --decryption-secret NAME");
        }
        return new RestorePoint(bootstrap.with(secret.map(DecryptionSpec::new).orElse(null)), path, description);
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

    /// Whether a set was created for this point, with any keys, and has not restored another file of the same backup
    /// name.
    boolean isRequestedBy(TargetSet set) {
        OriginStatus origin = set.status().origin();
        BootstrapSpec requested = set.bootstrap();
        return requested != null
                && bootstrap.equals(requested.with(bootstrap.decryption()))
                && (origin == null || isRecordedIn(origin));
    }

    boolean isRecordedIn(OriginStatus origin) {
        return origin.isRestore()
                && origin.request().equals(bootstrap.request())
                && (origin.from().equals(path) || origin.from().startsWith(path + "/"));
    }
}
