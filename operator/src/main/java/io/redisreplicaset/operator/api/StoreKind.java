package io.redisreplicaset.operator.api;

import org.jspecify.annotations.Nullable;

/// The one field of a [BackupStore] that is set.
public sealed interface StoreKind permits S3Spec, AzureSpec, GcsSpec, StoreKind.Claim {
    /// The directory of new backups and archives.
    @Nullable
    String prefix();

    /// The ServiceAccount whose cloud identity reaches the store.
    @Nullable
    String serviceAccountName();

    /// A PersistentVolumeClaim.
    record Claim(String name) implements StoreKind {
        @Override
        public @Nullable String prefix() {
            return null;
        }

        @Override
        public @Nullable String serviceAccountName() {
            return null;
        }
    }
}
