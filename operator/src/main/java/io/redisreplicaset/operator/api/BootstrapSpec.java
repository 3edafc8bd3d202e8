package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `spec.bootstrap`: the backup or archive that a new set is restored from.
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "has(self.fromBackup) != has(self.fromArchive)",
        message = "must have either fromBackup or fromArchive")
public record BootstrapSpec(
        @JsonPropertyDescription(
                "The backup to restore into a new set. The set has no master until the restore completes.")
        @Nullable
        BackupChoice fromBackup,

        @JsonPropertyDescription("The archive to restore into a new set, up to a point in time.") @Nullable
        ArchiveChoice fromArchive,

        @JsonPropertyDescription("The private keys, if the backup or archive is encrypted.") @Nullable
        DecryptionSpec decryption) {
    /// Restores files that are not encrypted.
    public BootstrapSpec(@Nullable BackupChoice fromBackup, @Nullable ArchiveChoice fromArchive) {
        this(fromBackup, fromArchive, null);
    }

    /// Restores a backup.
    public BootstrapSpec(BackupChoice fromBackup) {
        this(fromBackup, null);
    }

    /// The same data, read with these keys.
    public BootstrapSpec with(@Nullable DecryptionSpec keys) {
        return new BootstrapSpec(fromBackup, fromArchive, keys);
    }

    /// Names the backup or archive in messages.
    public String origin() {
        if (fromBackup != null) {
            return Objects.requireNonNullElse(fromBackup.name(), String.valueOf(fromBackup.path()));
        }
        return fromArchive == null ? "nothing" : "the archive " + fromArchive.path();
    }

    /// Like [#origin], with the point to restore.
    public String request() {
        return origin()
                + Optional.ofNullable(fromArchive)
                        .flatMap(archive -> archive.time()
                                .map(time -> " at " + time)
                                .or(() -> archive.flush().map(id -> " before the flush " + id)))
                        .orElse("");
    }
}
