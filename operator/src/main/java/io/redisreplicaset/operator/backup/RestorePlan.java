package io.redisreplicaset.operator.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.desired.SetIdentity;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decides whether a new replica set is restored from a backup, and from which file.
///
/// Only the first data node downloads the backup, before its server starts. That node must become the first master (see
/// `BootstrapElection`). The others get the data from it by a normal full sync.
public sealed interface RestorePlan {
    /// No restore: none is requested, or the replica set has already started or reuses retained PVCs.
    record Nothing() implements RestorePlan {}

    /// The backup that the spec names can't be restored, or not yet.
    record Waiting(String why) implements RestorePlan {}

    record From(RestoreContainer.Source source) implements RestorePlan {}

    /// Whether the replica set gets its initial data from the backup in `spec.bootstrap`. This stays true after the
    /// restore. It is false if the replica set reuses an earlier one's PVCs, whose data takes precedence.
    static boolean isWanted(RedisReplicaSet set) {
        return set.getSpec().bootstrap() != null
                && (!set.getSpec().persistence().enabled()
                        || SetIdentity.on(set).isEmpty());
    }

    /// Whether the replica set may still have to be restored from this backup. A restored shard counts until it
    /// loses `spec.bootstrap`, because other shards of the backup may not have been created yet.
    static boolean needs(RedisReplicaSet set, RedisReplicaSetBackup backup) {
        return choice(set, set.getSpec().shard() == null ? set.getStatus() : RedisReplicaSetStatus.empty())
                .map(BootstrapSpec::fromBackup)
                .map(BackupChoice::name)
                .filter(backup.getMetadata().getName()::equals)
                .isPresent();
    }

    /// Decides which backup, if any, to restore into the replica set.
    ///
    /// @param status the replica set's latest known status
    /// @param backups looks up a backup by name in the replica set's namespace
    static RestorePlan of(
            RedisReplicaSet set,
            RedisReplicaSetStatus status,
            Function<String, Optional<RedisReplicaSetBackup>> backups) {
        Optional<BootstrapSpec> bootstrap = choice(set, status);
        BackupChoice choice = bootstrap.map(BootstrapSpec::fromBackup).orElse(null);
        if (choice == null) {
            return bootstrap
                    .map(BootstrapSpec::fromArchive)
                    .<RestorePlan>map(archive -> new From(RestoreContainer.Source.of(archive, shard(set))))
                    .orElseGet(Nothing::new);
        }
        String name = choice.name();
        if (name == null) {
            return from(set, choice.store(), choice.path(), choice.sha256());
        }
        BackupStatus backup =
                backups.apply(name).map(RedisReplicaSetBackup::getStatus).orElse(null);
        if (backup == null) {
            return new Waiting(
                    "spec.bootstrap.fromBackup.name: expected a RedisReplicaSetBackup, got none called " + name);
        }
        BackupPhase phase = Objects.requireNonNullElse(backup.phase(), BackupPhase.PENDING);
        return phase == BackupPhase.COMPLETED
                ? from(set, backup.store(), backup.path(), backup.sha256())
                : new Waiting("The backup " + name + " is " + phase.word() + ", and not Completed");
    }

    private static Optional<BootstrapSpec> choice(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return Optional.ofNullable(set.getSpec().bootstrap()).filter(_ -> isWanted(set) && status.rootEpoch() == 0);
    }

    private static Optional<Integer> shard(RedisReplicaSet set) {
        return Optional.ofNullable(set.getSpec().shard()).map(ShardSpec::index);
    }

    /// Names what a set was restored from, with the time that the restore of an archive chose.
    static String origin(BootstrapSpec bootstrap, @Nullable Instant restoredTo) {
        return bootstrap.origin() + (restoredTo == null ? "" : " as of " + restoredTo);
    }

    private static RestorePlan from(
            RedisReplicaSet set, @Nullable BackupStore store, @Nullable String path, @Nullable String sha256) {
        if (store == null || path == null) {
            return new Waiting("The backup's store or path is missing");
        }
        Optional<Integer> shard = shard(set);
        if (BackupNames.isManifest(path) && shard.isEmpty()) {
            return new Waiting(path + " is the backup of a sharded set. Restore it into a RedisShardedSet");
        }
        if (!BackupNames.isManifest(path) && shard.isPresent()) {
            return new Waiting(path + " is not the manifest of a sharded set's backup. Restore it into a"
                    + " RedisReplicaSet, and name that in spec.adopt");
        }
        return new From(new RestoreContainer.Source(store, path, Optional.ofNullable(sha256), shard));
    }

    /// Returns the `Restored` condition of either kind of set.
    static SetCondition condition(HasMetadata set, Reason reason, String message, Instant now) {
        return SetCondition.of(
                ConditionType.RESTORED,
                reason == Reason.RESTORE_COMPLETED,
                reason.word(),
                message,
                now.truncatedTo(ChronoUnit.SECONDS),
                set.getMetadata().getGeneration());
    }
}
