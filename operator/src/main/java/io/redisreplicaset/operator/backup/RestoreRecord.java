package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.MessageText;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.TimeSyntax;
import io.redisreplicaset.operator.archive.RestoredPoint;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a restore has written to a data directory. It is kept in that directory, and the restore container passes it
/// to the operator as its termination message.
///
/// ```
///   shop/cache/a.rdb is restored: 3 bytes, SHA-256 ba78…
///   Time: 2026-12-29T10:41:07Z
///   Position: 5d1c…:1234
///   Request: monday
///   Id: 0f3a…
/// ```
/// Only the first line is required. Release 0.4.0 wrote no other, and for a backup only the path.
///
/// @param time of a backup; that of an archive is in `result`
/// @param position `replication-id:offset`, or empty
/// @param warning sentences that say why the data is less or older than it could have been, or empty
public record RestoreRecord(String result, Optional<Instant> time, String position, String warning, Request request) {
    /// With this bound, a record fits the 4,096 bytes of a termination message.
    private static final int MAX_WARNING_CHARS = 1_400;

    private static final String TIME = "Time: ";
    private static final String POSITION = "Position: ";
    private static final String WARNING = "Warning: ";
    private static final String REQUEST = "Request: ";
    private static final String ID = "Id: ";
    private static final Pattern BACKUP_RESULT = Pattern.compile("(\\S+)( is restored: .*| has no shard .*)?");

    /// What the operator asked for. Both parts are empty for a restore that a user runs.
    ///
    /// @param text `spec.bootstrap` in words
    /// @param id differs between requests that may give different data
    public record Request(String text, String id) {
        public static final Request NONE = new Request("", "");
    }

    public RestoreRecord {
        warning = MessageText.abbreviate(warning.replace('\n', ' '), MAX_WARNING_CHARS);
    }

    public static RestoreRecord parse(String text) {
        return new RestoreRecord(
                text.lines().findFirst().orElse(""),
                TimeSyntax.tryParse(field(text, TIME)),
                field(text, POSITION),
                field(text, WARNING),
                new Request(field(text, REQUEST), field(text, ID)));
    }

    private static String field(String text, String prefix) {
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst()
                .orElse("");
    }

    public String text() {
        return Stream.of(
                        result,
                        line(TIME, time.map(Instant::toString).orElse("")),
                        line(POSITION, position),
                        line(WARNING, warning),
                        line(REQUEST, request.text),
                        line(ID, request.id))
                .collect(Collectors.joining());
    }

    private static String line(String prefix, String value) {
        return value.isEmpty() ? "" : "\n" + prefix + value;
    }

    /// The path of the backup; empty for an archive.
    public Optional<String> backup() {
        return Optional.of(BACKUP_RESULT.matcher(result))
                .filter(Matcher::matches)
                .map(words -> words.group(1));
    }

    /// Empty if the result names no data, as when release 0.4.0 found its earlier download.
    public Optional<OriginStatus> origin() {
        return RestoredPoint.archive(result)
                .map(path -> origin(OriginKind.ARCHIVE, path, RestoredPoint.parse(result)))
                .or(() -> backup().map(path -> origin(OriginKind.BACKUP, path, time)));
    }

    private OriginStatus origin(OriginKind kind, String path, Optional<Instant> asOf) {
        return new OriginStatus(kind, path, position, asOf.orElse(null), null, warning, request.text);
    }
}
