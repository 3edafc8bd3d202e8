package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `spec.bootstrap.fromArchive`: the archive to restore, and up to which point.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ArchiveChoice(
        @JsonPropertyDescription("The bucket or PVC that holds the archive.") @Required
        BackupStore store,

        @JsonPropertyDescription("The original set's status.archive.path, or <prefix>/<namespace>/<set>.")
        @Required
        @Size(max = BackupRules.PATH_CHARS)
        @Pattern(BackupRules.PATH_REGEX)
        String path,

        @JsonPropertyDescription("The point to restore. Default: the latest.") @Nullable
        Until until) {

    /// Gives a pasted path the form of a clean one, so that the two are the same request.
    public ArchiveChoice {
        if (store != null && path != null) {
            path = Objects.requireNonNull(store.root().clean(path));
        }
    }

    /// `spec.bootstrap.fromArchive.until`. The CEL rules mirror [BackupRules].
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @ValidationRule(
            value = "[has(self.time), has(self.beforeFlush), has(self.latest) && self.latest].exists_one(x, x)",
            message = "must have exactly one of time, beforeFlush and latest: true")
    @ValidationRule(
            value = "!has(self.time) || self.time.matches('" + TimeSyntax.HAS_ZONE_REGEX + "')",
            fieldPath = ".time",
            message = "must be " + TimeSyntax.EXPECTED)
    public record Until(
            @JsonPropertyDescription("A time with a zone, such as 2026-12-29T10:41:07Z. No later write is restored.")
            @Size(max = TimeSyntax.MAX_CHARS)
            @Nullable
            String time,

            @JsonPropertyDescription("The id of a FLUSHALL or FLUSHDB, from kubectl rrs archive.")
            @Size(max = ArchiveStatus.MAX_FLUSH_ID_CHARS)
            @Pattern(BackupRules.FLUSH_REGEX)
            @Nullable
            String beforeFlush,

            @JsonPropertyDescription("Restores everything that the archive has.") @Nullable
            Boolean latest) {}

    public Optional<Instant> time() {
        return Optional.ofNullable(until).map(Until::time).flatMap(TimeSyntax::tryParse);
    }

    public Optional<String> flush() {
        return Optional.ofNullable(until).map(Until::beforeFlush);
    }

    /// Whether the point depends on when the archive is read.
    public boolean wantsLatest() {
        return until == null || (until.time == null && until.beforeFlush == null);
    }

    public ArchiveChoice at(Instant time) {
        return new ArchiveChoice(store, path, new Until(time.toString(), null, null));
    }
}
