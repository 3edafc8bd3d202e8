package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// `status.origin`: the last restore, import or cut-over that gave a set its data. It comes from a record of what was
/// done, never from the spec.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record OriginStatus(
        @JsonPropertyDescription("How the set got the data.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        OriginKind kind,

        @JsonPropertyDescription("The path of the backup or archive in its store, or the address of the source.")
        @Size(max = MAX_TEXT_CHARS)
        String from,

        @JsonPropertyDescription("The data's position in the original replication stream, as replication-id:offset.")
        @Size(max = MAX_POSITION_CHARS)
        String position,

        @JsonPropertyDescription("When the original had this data.")
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        @Nullable
        Instant time,

        @JsonPropertyDescription("Number of keys that the set started with. Absent if it is unknown.") @Nullable
        Long keys,

        @JsonPropertyDescription("Why the set has less or older data than it could have had.")
        @Size(max = MAX_TEXT_CHARS)
        String warning,

        @JsonPropertyDescription("For a restore, the spec.bootstrap that was carried out, in words.")
        @Size(max = MAX_TEXT_CHARS)
        String request) {
    static final int MAX_TEXT_CHARS = 2_048;
    static final int MAX_POSITION_CHARS = 64;

    public OriginStatus {
        from = MessageText.abbreviate(from, MAX_TEXT_CHARS);
        position = Absent.orEmpty(position, MAX_POSITION_CHARS);
        warning = MessageText.abbreviate(warning, MAX_TEXT_CHARS);
        request = MessageText.abbreviate(request, MAX_TEXT_CHARS);
    }

    /// An origin that no `spec.bootstrap` asked for.
    public OriginStatus(
            @Nullable OriginKind kind,
            String from,
            String position,
            @Nullable Instant time,
            @Nullable Long keys,
            String warning) {
        this(kind, from, position, time, keys, warning, "");
    }

    @JsonIgnore
    public boolean isRestore() {
        return kind == OriginKind.BACKUP || kind == OriginKind.ARCHIVE;
    }

    public OriginStatus withKeys(long count) {
        return new OriginStatus(kind, from, position, time, count, warning, request);
    }

    /// Returns a copy with one more sentence in its warning.
    public OriginStatus withWarning(String sentence) {
        return new OriginStatus(kind, from, position, time, keys, (warning + " " + sentence).strip(), request);
    }

    /// Describes the origin without its position and warning, such as "Restored from the backup a.rdb as of
    /// 2026-12-29T10:41:07Z, with 12 keys".
    public String sentence() {
        return (kind == null ? "From" : kind.phrase()) + " " + from
                + (time == null ? "" : " as of " + time)
                + (keys == null ? "" : ", with " + keys + (keys == 1 ? " key" : " keys"));
    }
}
