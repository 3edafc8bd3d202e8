package io.redisreplicaset.operator.archive;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An RDB from which a restore replays the segments. Like a backup, it is complete if it has a checksum file.
///
/// @param millis the time of a mark at or after `position`
public record Base(long millis, StreamPosition position, long bytes) {
    public static final String DIRECTORY = "bases/";

    private static final Pattern NAME =
            Pattern.compile(DIRECTORY + "(\\d{1,15})-(" + StreamPosition.ID_REGEX + ")-(\\d{1,18})\\.rdb");

    /// Parses [#path]; empty for any other file.
    public static Optional<Base> parse(String path, long bytes) {
        return Optional.of(NAME.matcher(path))
                .filter(Matcher::matches)
                .map(name -> new Base(
                        Long.parseLong(name.group(1)),
                        new StreamPosition(name.group(2), Long.parseLong(name.group(3))),
                        bytes));
    }

    /// The path in the stream's directory.
    public String path() {
        return DIRECTORY + millis + "-" + position.id() + "-" + position.offset() + ".rdb";
    }
}
