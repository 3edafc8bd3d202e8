package io.redisreplicaset.operator.archive;

import io.redisreplicaset.operator.api.TimeSyntax;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The result line of a restore from an archive, by which the operator learns the archive and the time that it chose.
public final class RestoredPoint {
    private static final Pattern LINE = Pattern.compile("Restored the data of (\\S+) from (.+?)(/shard-\\d+)?/?");

    private RestoredPoint() {}

    /// @param path the directory of the stream that was replayed
    public static String line(Instant time, String path) {
        return "Restored the data of " + time + " from " + path;
    }

    /// Finds the time in the output of a restore.
    public static Optional<Instant> parse(String output) {
        return find(output).flatMap(words -> TimeSyntax.tryParse(words.group(1)));
    }

    /// Finds the archive's path in the output of a restore. It is the same for all shards.
    public static Optional<String> archive(String output) {
        return find(output).map(words -> words.group(2));
    }

    private static Optional<Matcher> find(String output) {
        return output.lines().map(LINE::matcher).filter(Matcher::matches).findFirst();
    }
}
