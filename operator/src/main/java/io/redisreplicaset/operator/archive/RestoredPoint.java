package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.TimeSyntax;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The result line of a restore from an archive, by which the operator learns the time that it chose.
public final class RestoredPoint {
    private static final Pattern LINE = Pattern.compile("Restored the data of (\\S+) from \\S+");

    private RestoredPoint() {}

    public static String line(Instant time, String path) {
        return "Restored the data of " + time + " from " + path;
    }

    public static Optional<Instant> parse(String line) {
        return Optional.of(LINE.matcher(line.strip()))
                .filter(Matcher::matches)
                .flatMap(words -> TimeSyntax.tryParse(words.group(1)));
    }
}
