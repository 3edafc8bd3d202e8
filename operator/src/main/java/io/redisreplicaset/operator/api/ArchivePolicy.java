package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `spec.backup.archive`: continuous archiving of all writes, for point-in-time recovery.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ArchivePolicy(
        @JsonPropertyDescription("The time between uploads, and between the restore points of a sharded set. Losing the"
                + " whole cluster loses about this much. Default: 10.")
        @Min(1)
        @Max(MAX_INTERVAL_SECONDS)
        @Nullable
        Integer intervalSeconds,

        @JsonPropertyDescription("How far back the set can be restored. Default: 168, which is a week.")
        @Min(1)
        @Max(MAX_RETENTION_HOURS)
        @Nullable
        Integer retentionHours,

        @JsonPropertyDescription("Gives the archiver a PVC instead of an emptyDir, so that kubectl drain needs no"
                + " --delete-emptydir-data. The PVC is deleted with the pod. {} turns it on with the defaults.")
        @Nullable
        SpoolVolumeSpec spoolVolume) {
    public static final int DEFAULT_INTERVAL_SECONDS = 10;
    public static final int MAX_INTERVAL_SECONDS = 300;
    public static final int DEFAULT_RETENTION_HOURS = 7 * 24;
    static final int MAX_RETENTION_HOURS = 35 * 24;

    /// A policy without `spoolVolume`.
    public ArchivePolicy(@Nullable Integer intervalSeconds, @Nullable Integer retentionHours) {
        this(intervalSeconds, retentionHours, null);
    }

    public Duration interval() {
        return Duration.ofSeconds(Objects.requireNonNullElse(intervalSeconds, DEFAULT_INTERVAL_SECONDS));
    }

    public Duration retention() {
        return Duration.ofHours(Objects.requireNonNullElse(retentionHours, DEFAULT_RETENTION_HOURS));
    }
}
