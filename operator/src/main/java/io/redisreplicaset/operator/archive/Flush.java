package io.redisreplicaset.operator.archive;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A FLUSHALL or FLUSHDB in a stream. It has an empty file, so that a listing finds it.
///
/// @param before the position just before it, or before its transaction or script
public record Flush(long millis, StreamPosition before, String command) {
    public static final String DIRECTORY = "flushes/";

    private static final Pattern NAME =
            Pattern.compile(DIRECTORY + "(\\d{1,15})-(" + StreamPosition.ID_REGEX + ")-(\\d{1,18})-(FLUSHALL|FLUSHDB)");

    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /// Parses [#path]; empty for any other file.
    public static Optional<Flush> parse(String path) {
        return Optional.of(NAME.matcher(path))
                .filter(Matcher::matches)
                .map(name -> new Flush(
                        Long.parseLong(name.group(1)),
                        new StreamPosition(name.group(2), Long.parseLong(name.group(3))),
                        name.group(4)));
    }

    /// The path in the stream's directory.
    public String path() {
        return DIRECTORY + millis + "-" + before.id() + "-" + before.offset() + "-" + command;
    }

    /// The value for `until.beforeFlush`.
    public String id() {
        return SECOND.format(Instant.ofEpochMilli(millis)) + "-" + before.offset();
    }
}
