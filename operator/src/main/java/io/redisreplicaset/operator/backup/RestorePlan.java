package io.redisreplicaset.operator.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.desired.SetIdentity;
import java.time.Instant;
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

    /// Whether the first pod of a set that has not started must be replaced, because it restores something else. It
    /// stays if only its backup object is gone.
    default boolean replaces(RedisReplicaSet set, Pod pod) {
        if (RestoreContainer.hasFinished(pod) && mayHaveServed(set, pod)) {
            return false;
        }
        return RestoreContainer.hasOtherRequest(pod, request(set))
                || switch (this) {
                    case Nothing() -> RestoreContainer.isOutdated(pod, Optional.empty());
                    case Waiting _ -> false;
                    case From(RestoreContainer.Source source) -> RestoreContainer.isOutdated(pod, Optional.of(source));
                };
    }

    /// A set also seems not to have started if its status was lost, or if it was re-created over running pods. So a
    /// pod counts as unused only if the status shows the restore, and the pod still has its initial role.
    private static boolean mayHaveServed(RedisReplicaSet set, Pod pod) {
        String role = pod.getMetadata().getLabels().get(Labels.ROLE);
        boolean isAdopted = Instant.parse(pod.getMetadata().getCreationTimestamp())
                .isBefore(Instant.parse(set.getMetadata().getCreationTimestamp()));
        return isAdopted
                || set.getStatus().condition(ConditionType.RESTORED).isEmpty()
                || !NodeRole.JOINING.word().equals(role);
    }

    /// `spec.bootstrap` in words, or empty.
    static String request(RedisReplicaSet set) {
        BootstrapSpec bootstrap = set.getSpec().bootstrap();
        return bootstrap == null ? "" : bootstrap.request();
    }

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
        BootstrapSpec bootstrap = choice(set, status).orElse(null);
        if (bootstrap == null) {
            return new Nothing();
        }
        RestorePlan plan = locate(set, bootstrap, backups);
        return plan instanceof From(RestoreContainer.Source source)
                ? new From(source.with(bootstrap.decryption()))
                : plan;
    }

    private static RestorePlan locate(
            RedisReplicaSet set, BootstrapSpec bootstrap, Function<String, Optional<RedisReplicaSetBackup>> backups) {
        BackupChoice choice = bootstrap.fromBackup();
        if (choice == null) {
            ArchiveChoice archive = bootstrap.fromArchive();
            return archive == null ? new Nothing() : new From(RestoreContainer.Source.of(archive, shard(set)));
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
        if (phase != BackupPhase.COMPLETED) {
            return new Waiting("The backup " + name + " is " + phase.word() + ", and not Completed");
        }
        if (!backup.recipients().isEmpty() && bootstrap.decryption() == null) {
            return new Waiting("The backup " + name + " is encrypted for " + String.join(" or ", backup.recipients())
                    + ". Name a Secret with the private key in spec.bootstrap.decryption.secretName");
        }
        return from(set, backup.store(), backup.path(), backup.sha256());
    }

    private static Optional<BootstrapSpec> choice(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return Optional.ofNullable(set.getSpec().bootstrap()).filter(_ -> isWanted(set) && status.rootEpoch() == 0);
    }

    private static Optional<Integer> shard(RedisReplicaSet set) {
        return Optional.ofNullable(set.getSpec().shard()).map(ShardSpec::index);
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
}
