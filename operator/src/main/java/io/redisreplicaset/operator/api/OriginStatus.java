package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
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
        String request,

        @JsonPropertyDescription(
                "The search indexes and other module state that the original has, and the set lacks. No key is missing because of them.")
        @Size(max = MAX_LEFT_BEHIND)
        List<String> leftBehind) {
    static final int MAX_TEXT_CHARS = 2_048;
    static final int MAX_POSITION_CHARS = 64;
    static final int MAX_LEFT_BEHIND = 101;
    static final int MAX_LEFT_BEHIND_CHARS = 400;

    private static final int MAX_LEFT_BEHIND_IN_MESSAGE = 5;

    public OriginStatus {
        from = MessageText.abbreviate(from, MAX_TEXT_CHARS);
        position = Absent.orEmpty(position, MAX_POSITION_CHARS);
        warning = MessageText.abbreviate(warning, MAX_TEXT_CHARS);
        request = MessageText.abbreviate(request, MAX_TEXT_CHARS);
        leftBehind = bounded(Absent.orEmpty(leftBehind));
    }

    /// An origin without module state.
    public OriginStatus(
            @Nullable OriginKind kind,
            String from,
            String position,
            @Nullable Instant time,
            @Nullable Long keys,
            String warning,
            String request) {
        this(kind, from, position, time, keys, warning, request, List.of());
    }

    private static List<String> bounded(List<String> entries) {
        Stream<String> texts = entries.stream().map(entry -> Absent.orEmpty(entry, MAX_LEFT_BEHIND_CHARS));
        return entries.size() <= MAX_LEFT_BEHIND
                ? texts.toList()
                : Stream.concat(texts.limit(MAX_LEFT_BEHIND - 1), Stream.of("more that are not listed"))
                        .toList();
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
        return new OriginStatus(kind, from, position, time, count, warning, request, leftBehind);
    }

    /// Returns a copy with one more sentence in its warning.
    public OriginStatus withWarning(String sentence) {
        return new OriginStatus(
                kind, from, position, time, keys, (warning + " " + sentence).strip(), request, leftBehind);
    }

    public OriginStatus withLeftBehind(List<String> entries) {
        return new OriginStatus(kind, from, position, time, keys, warning, request, entries);
    }

    /// Names the first entries of [#leftBehind], without a final period. Empty if there are none.
    public Optional<String> leftBehindSentence() {
        int named = Math.min(leftBehind.size(), MAX_LEFT_BEHIND_IN_MESSAGE);
        String rest = named < leftBehind.size() ? ", and the rest of status.origin.leftBehind" : "";
        return Optional.of("Left behind, because data nodes lack the module: "
                        + String.join(", ", leftBehind.subList(0, named)) + rest)
                .filter(_ -> named > 0);
    }

    /// The warning and the module state that was left behind, as whole sentences. Empty if there is neither.
    public String caveats() {
        return (warning + leftBehindSentence().map(text -> " " + text + ".").orElse("")).strip();
    }

    /// Describes the origin without its position and warning, such as "Restored from the backup a.rdb as of
    /// 2026-12-29T10:41:07Z, with 12 keys".
    public String sentence() {
        return (kind == null ? "From" : kind.phrase()) + " " + from
                + (time == null ? "" : " as of " + time)
                + (keys == null ? "" : ", with " + keys + (keys == 1 ? " key" : " keys"));
    }
}
