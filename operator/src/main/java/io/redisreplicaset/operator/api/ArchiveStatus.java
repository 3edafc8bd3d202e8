package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `status.archive`: what can be restored from the set's continuous archive.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ArchiveStatus(
        @JsonPropertyDescription("The archive's directory in the store, for spec.bootstrap.fromArchive.path.")
        @Size(max = BackupRules.PATH_CHARS)
        String path,

        @JsonPropertyDescription("The bucket or PVC, with that directory.") @Size(max = MAX_LOCATION_CHARS)
        String location,

        @JsonPropertyDescription(
                "The age of the latest time whose data can be restored, when the archiver was last polled.")
        @Nullable
        Long lagSeconds,

        @JsonPropertyDescription("The latest spans of time to which a set can be restored, the oldest first.")
        @Size(max = MAX_WINDOWS)
        List<WindowStatus> windows,

        @JsonPropertyDescription("The latest flushes, the oldest first.") @Size(max = MAX_FLUSHES)
        List<FlushStatus> flushes,

        @JsonPropertyDescription("The latest points at which the set lost archived writes, the oldest first.")
        @Size(max = MAX_LOSSES)
        List<LossStatus> losses,

        @JsonPropertyDescription(
                "Set while the set is idle: it had no write between the end of the last window and" + " this time.")
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        @Nullable
        Instant idleUntil) {
    public static final int MAX_WINDOWS = 32;
    public static final int MAX_FLUSHES = 20;
    public static final int MAX_LOSSES = 20;
    private static final int MAX_LOCATION_CHARS = 2 * BackupRules.PATH_CHARS;
    static final int MAX_FLUSH_ID_CHARS = 40;

    public ArchiveStatus {
        path = Absent.orEmpty(path, BackupRules.PATH_CHARS);
        location = Absent.orEmpty(location, MAX_LOCATION_CHARS);
        windows = Absent.orEmpty(windows);
        flushes = Absent.orEmpty(flushes);
        losses = Absent.orEmpty(losses);
    }

    /// Creates a status without `idleUntil`.
    public ArchiveStatus(
            String path,
            String location,
            @Nullable Long lagSeconds,
            List<WindowStatus> windows,
            List<FlushStatus> flushes,
            List<LossStatus> losses) {
        this(path, location, lagSeconds, windows, flushes, losses, null);
    }

    /// Creates a status without losses.
    public ArchiveStatus(
            String path,
            String location,
            @Nullable Long lagSeconds,
            List<WindowStatus> windows,
            List<FlushStatus> flushes) {
        this(path, location, lagSeconds, windows, flushes, List.of());
    }

    /// One entry of `status.archive.windows`.
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record WindowStatus(
            @JsonPropertyDescription("The first restorable time.")
            @Required
            @JsonFormat(shape = JsonFormat.Shape.STRING)
            Instant from,

            @JsonPropertyDescription("The last restorable time.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
            Instant to) {}

    /// One entry of `status.archive.flushes`.
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record FlushStatus(
            @JsonPropertyDescription("The value for spec.bootstrap.fromArchive.until.beforeFlush.")
            @Required
            @Size(max = MAX_FLUSH_ID_CHARS)
            String id,

            @JsonPropertyDescription("When it ran.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
            Instant time,

            @JsonPropertyDescription("FLUSHALL or FLUSHDB.") @Required @Size(max = 8)
            String command,

            @JsonPropertyDescription("The shards that it emptied, in a sharded set.") @Size(max = 64)
            List<Integer> shards) {
        public FlushStatus {
            shards = Absent.orEmpty(shards);
        }
    }

    /// One entry of `status.archive.losses`.
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record LossStatus(
            @JsonPropertyDescription("The last time before the loss, for spec.bootstrap.fromArchive.until.time.")
            @Required
            @JsonFormat(shape = JsonFormat.Shape.STRING)
            Instant restoreTo,

            @JsonPropertyDescription("Reset: the set restarted empty or with other data. Rollback: it went on from an"
                    + " earlier position of its replication stream.")
            @Required
            @Size(max = 16)
            String kind,

            @JsonPropertyDescription("How far the replication offset went back.")
            long droppedBytes,

            @JsonPropertyDescription("The shards that lost writes, in a sharded set.") @Size(max = 64)
            List<Integer> shards) {
        public static final String RESET = "Reset";
        public static final String ROLLBACK = "Rollback";

        public LossStatus {
            shards = Absent.orEmpty(shards);
        }

        public boolean resets() {
            return kind.equals(RESET);
        }
    }

    /// An archive of which nothing is known yet.
    public static ArchiveStatus at(BackupStore store, String path) {
        return new ArchiveStatus(path, store.locate(path), null, List.of(), List.of());
    }

    /// Whether the other status is of the same files.
    public boolean isSameArchive(@Nullable ArchiveStatus other) {
        return other != null && location.equals(other.location);
    }

    /// The latest restorable time.
    public Optional<Instant> end() {
        return windows.isEmpty() ? Optional.empty() : Optional.of(windows.getLast().to);
    }

    /// The latest time whose data the archive has: its end, or later if the set has been idle since.
    public Optional<Instant> currentUntil() {
        return end().map(end -> idleUntil != null && idleUntil.isAfter(end) ? idleUntil : end);
    }
}
