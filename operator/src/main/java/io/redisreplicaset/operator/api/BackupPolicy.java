package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// `spec.backup`: the destination, schedule and retention of a replica set's backups.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record BackupPolicy(
        @JsonPropertyDescription("The bucket or PVC that stores this set's backups.") @Required
        BackupStore store,

        @JsonPropertyDescription("The backup schedule: a five-field cron expression in UTC, for example \"0 3 * * *\"."
                + " The first backup starts immediately. Default: on-demand backups only.")
        @Size(max = BackupRules.SCHEDULE_CHARS)
        @Pattern(BackupRules.SCHEDULE_REGEX)
        @Nullable
        String schedule,

        @JsonPropertyDescription("The number of completed scheduled backups to keep; older ones are deleted from "
                + "the store. On-demand backups are never deleted. Default: 7.")
        @Min(1)
        @Max(BackupRules.MAX_KEEP)
        @Nullable
        Integer keep,

        @JsonPropertyDescription("The timeout of one backup attempt. Default: 3600.")
        @Min(BackupRules.MIN_TIMEOUT_SECONDS)
        @Max(BackupRules.MAX_TIMEOUT_SECONDS)
        @Nullable
        Integer timeoutSeconds,

        @JsonPropertyDescription(
                "Labels and annotations of new backup Jobs and their pods, and of the archiver. They override"
                        + " inheritedMetadata.")
        @Nullable
        MetadataSpec jobMetadata,

        @JsonPropertyDescription("Archives every write to the store, so that a new set can be restored to any time."
                + " {} turns it on with the defaults.")
        @Nullable
        ArchivePolicy archive,

        @JsonPropertyDescription("Requests and limits of new backup Jobs, and of the archiver, which a change restarts."
                + " A restore runs with the resources of its data node.")
        @Nullable
        TransferResources resources,

        @JsonPropertyDescription("If true, a backup of this set fails if it names another store or has jobMetadata,"
                + " so its creator cannot choose where the data goes or as which ServiceAccount its Jobs run."
                + " Default: false. The Helm value backups.confined turns it on for all sets.")
        @Nullable
        Boolean confined,

        @JsonPropertyDescription("Encrypts this set's backups and its archive in the age format, before they leave"
                + " their pod. A change restarts the archiver. Default: no encryption.")
        @Nullable
        EncryptionSpec encryption,

        @JsonPropertyDescription(
                "Restores the newest backup or archived point in a Job, and compares the data with what"
                        + " was recorded. {} allows tests on request.")
        @Nullable
        RestoreTestSpec restoreTest) {

    private static final int DEFAULT_KEEP = 7;
    private static final Duration DEFAULT_TIMEOUT = Duration.ofHours(1);

    /// A policy without `jobMetadata`.
    public BackupPolicy(
            BackupStore store, @Nullable String schedule, @Nullable Integer keep, @Nullable Integer timeoutSeconds) {
        this(store, schedule, keep, timeoutSeconds, null);
    }

    /// A policy without `archive`.
    public BackupPolicy(
            BackupStore store,
            @Nullable String schedule,
            @Nullable Integer keep,
            @Nullable Integer timeoutSeconds,
            @Nullable MetadataSpec jobMetadata) {
        this(store, schedule, keep, timeoutSeconds, jobMetadata, null);
    }

    /// A policy without `resources`.
    public BackupPolicy(
            BackupStore store,
            @Nullable String schedule,
            @Nullable Integer keep,
            @Nullable Integer timeoutSeconds,
            @Nullable MetadataSpec jobMetadata,
            @Nullable ArchivePolicy archive) {
        this(store, schedule, keep, timeoutSeconds, jobMetadata, archive, null);
    }

    /// A policy without `confined`.
    public BackupPolicy(
            BackupStore store,
            @Nullable String schedule,
            @Nullable Integer keep,
            @Nullable Integer timeoutSeconds,
            @Nullable MetadataSpec jobMetadata,
            @Nullable ArchivePolicy archive,
            @Nullable TransferResources resources) {
        this(store, schedule, keep, timeoutSeconds, jobMetadata, archive, resources, null);
    }

    /// A policy without `encryption`.
    public BackupPolicy(
            BackupStore store,
            @Nullable String schedule,
            @Nullable Integer keep,
            @Nullable Integer timeoutSeconds,
            @Nullable MetadataSpec jobMetadata,
            @Nullable ArchivePolicy archive,
            @Nullable TransferResources resources,
            @Nullable Boolean confined) {
        this(store, schedule, keep, timeoutSeconds, jobMetadata, archive, resources, confined, null);
    }

    /// A policy without `restoreTest`.
    public BackupPolicy(
            BackupStore store,
            @Nullable String schedule,
            @Nullable Integer keep,
            @Nullable Integer timeoutSeconds,
            @Nullable MetadataSpec jobMetadata,
            @Nullable ArchivePolicy archive,
            @Nullable TransferResources resources,
            @Nullable Boolean confined,
            @Nullable EncryptionSpec encryption) {
        this(store, schedule, keep, timeoutSeconds, jobMetadata, archive, resources, confined, encryption, null);
    }

    public int kept() {
        return keep == null ? DEFAULT_KEEP : keep;
    }

    /// Returns the timeout of one backup attempt.
    ///
    /// @param policy the replica set's `spec.backup`, or null to get the default
    public static Duration timeout(@Nullable BackupPolicy policy) {
        Integer seconds = policy == null ? null : policy.timeoutSeconds;
        return seconds == null ? DEFAULT_TIMEOUT : Duration.ofSeconds(seconds);
    }
}
