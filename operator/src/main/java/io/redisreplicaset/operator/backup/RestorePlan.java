package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.desired.SetIdentity;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Whether a set is restored, and from which file.
///
/// The first node alone fetches the backup, before its process starts. No other node is elected in its place
/// (`FirstStart`), and the others copy from it as from any master.
public sealed interface RestorePlan {
    /// The spec asks for none, or the set has data: it has begun, or goes on with the volumes of an earlier one.
    record Nothing() implements RestorePlan {}

    /// The backup that the spec names can't be restored, or not yet.
    record Waiting(String why) implements RestorePlan {}

    record From(RestoreContainer.Source source) implements RestorePlan {}

    /// Whether the set's data are to come, or came, from a backup. Only inherited volumes take precedence over it.
    static boolean isWanted(RedisReplicaSet set) {
        return set.getSpec().bootstrap() != null
                && (!set.getSpec().persistence().enabled()
                        || SetIdentity.on(set).isEmpty());
    }

    /// Whether that set may still need that backup.
    static boolean needs(RedisReplicaSet set, RedisReplicaSetBackup backup) {
        return choice(set, set.getStatus())
                .map(BackupChoice::name)
                .filter(backup.getMetadata().getName()::equals)
                .isPresent();
    }

    /// @param status the latest that is known of the set
    /// @param backups finds one of the set's namespace by its name
    static RestorePlan of(
            RedisReplicaSet set,
            RedisReplicaSetStatus status,
            Function<String, Optional<RedisReplicaSetBackup>> backups) {
        BackupChoice choice = choice(set, status).orElse(null);
        if (choice == null) {
            return new Nothing();
        }
        String name = choice.name();
        if (name == null) {
            return from(choice.store(), choice.path(), choice.sha256());
        }
        BackupStatus backup =
                backups.apply(name).map(RedisReplicaSetBackup::getStatus).orElse(null);
        if (backup == null) {
            return new Waiting(
                    "spec.bootstrap.fromBackup.name: wanted a RedisReplicaSetBackup, got none called " + name);
        }
        BackupPhase phase = Objects.requireNonNullElse(backup.phase(), BackupPhase.PENDING);
        return phase == BackupPhase.COMPLETED
                ? from(backup.store(), backup.path(), backup.sha256())
                : new Waiting("The backup " + name + " is " + phase.word() + ", and not Completed");
    }

    private static Optional<BackupChoice> choice(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return Optional.ofNullable(set.getSpec().bootstrap())
                .filter(_ -> isWanted(set) && status.rootEpoch() == 0)
                .map(BootstrapSpec::fromBackup);
    }

    private static RestorePlan from(@Nullable BackupStore store, @Nullable String path, @Nullable String sha256) {
        return store == null || path == null
                ? new Waiting("The backup names no store or no path")
                : new From(new RestoreContainer.Source(store, path, Optional.ofNullable(sha256)));
    }
}
