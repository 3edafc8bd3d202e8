package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `spec.backup.restoreTest`: when and how a set's newest backup or archived point is restored in a Job.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RestoreTestSpec(
        @JsonPropertyDescription("A five-field cron expression in UTC, for example \"0 5 * * 0\". The first test starts"
                + " once there is something to restore. Default: only on request, by the annotation restore-test.")
        @Size(max = BackupRules.SCHEDULE_CHARS)
        @Pattern(BackupRules.SCHEDULE_REGEX)
        @Nullable
        String schedule,

        @JsonPropertyDescription("Backup restores the newest backup, and Archive the latest point of the archive."
                + " Default: Archive if the set has one.")
        @Nullable
        RestoreTestSource source,

        @JsonPropertyDescription("The timeout of one Job. A sharded set has a Job per shard. Default: 3600.")
        @Min(BackupRules.MIN_TIMEOUT_SECONDS)
        @Max(BackupRules.MAX_TIMEOUT_SECONDS)
        @Nullable
        Integer timeoutSeconds,

        @JsonPropertyDescription("How many shards are restored at a time. Default: 1.")
        @Min(1)
        @Max(Bounds.MAX_SHARDS)
        @Nullable
        Integer parallelism,

        @JsonPropertyDescription("Requests and limits of each Job. Default: those of a data node.") @Nullable
        ResourcesSpec resources,

        @JsonPropertyDescription("The PVC that a Job restores into, which is deleted with its pod. Default: one like a"
                + " data node's, or an emptyDir for a set without persistence.")
        @Nullable
        ScratchVolume volume,

        @JsonPropertyDescription("The private keys for encrypted backups.") @Nullable
        DecryptionSpec decryption) {
    private static final int DEFAULT_TIMEOUT_SECONDS = 3_600;

    /// `spec.backup.restoreTest.volume`.
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record ScratchVolume(
            @JsonPropertyDescription("Size of the volume, for example 10Gi.") @Required
            Quantity size,

            @JsonPropertyDescription("StorageClass of the volume. Default: the cluster's default class.")
            @Size(min = 1, max = Bounds.OBJECT_NAME_CHARS)
            @Nullable
            String storageClassName) {}

    public Duration timeout() {
        return Duration.ofSeconds(Objects.requireNonNullElse(timeoutSeconds, DEFAULT_TIMEOUT_SECONDS));
    }

    public int maxJobs() {
        return Objects.requireNonNullElse(parallelism, 1);
    }

    public RestoreTestSource sourceIn(BackupPolicy policy) {
        return Objects.requireNonNullElse(
                source, policy.archive() == null ? RestoreTestSource.BACKUP : RestoreTestSource.ARCHIVE);
    }
}
