package io.redisreplicaset.operator;

import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The JVM options of the programs that tests run for seconds.
@NullMarked
public final class ShortLivedJvm {
    /// The file's options and not its path, which may contain the spaces at which the launchers split their variables.
    public static final String OPTIONS = new CommittedFile("config/test/short-lived.options")
            .text()
            .lines()
            .filter(line -> !line.startsWith("#"))
            .collect(Collectors.joining(" "));

    private ShortLivedJvm() {}
}
