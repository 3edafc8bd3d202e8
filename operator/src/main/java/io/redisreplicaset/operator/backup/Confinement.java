package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BackupSubject;
import java.util.Optional;

/// Which sets confine their backups to their own store, and thereby to that store's credentials and ServiceAccount.
/// Without confinement, the creator of a backup chooses those, and the operator starts the Job with its own rights.
public enum Confinement {
    /// The sets with `spec.backup.confined`.
    PER_SET,

    /// Every set, whatever its spec says.
    ALL_SETS;

    /// Returns why no Job of this backup may use the store, if so.
    ///
    /// @param set the set that the backup names, if it exists
    Optional<String> refusal(BackupSpec backup, BackupStore store, Optional<? extends BackupSubject> set) {
        return cause(set)
                .flatMap(cause -> violation(backup, store, set.map(BackupSubject::backupPolicy))
                        .map(violation -> violation + ". Backups are confined " + cause));
    }

    private Optional<String> cause(Optional<? extends BackupSubject> set) {
        if (this == ALL_SETS) {
            return Optional.of("by the operator (Helm value backups.confined)");
        }
        if (set.filter(found -> !found.nodeSpec().unreadable().isEmpty()).isPresent()) {
            return Optional.of("while the set's spec is unreadable");
        }
        return set.map(BackupSubject::backupPolicy)
                .filter(policy -> Boolean.TRUE.equals(policy.confined()))
                .map(_ -> "by spec.backup.confined of the set");
    }

    private static Optional<String> violation(BackupSpec backup, BackupStore store, Optional<BackupPolicy> policy) {
        if (policy.isEmpty()) {
            return Optional.of("store: expected that in spec.backup of the set, which has none");
        }
        if (!store.equals(policy.get().store())) {
            return Optional.of("store: expected that in spec.backup of the set, with the same credentials and options,"
                    + " got another one. Leave store out");
        }
        // Webhooks and NetworkPolicies read a pod's metadata, and may give it a cloud role, Secrets or a sidecar.
        return Optional.ofNullable(backup.jobMetadata())
                .filter(own -> !own.labels().isEmpty() || !own.annotations().isEmpty())
                .map(_ -> "spec.jobMetadata: expected none, got some. Put it in spec.backup.jobMetadata of the set");
    }
}
