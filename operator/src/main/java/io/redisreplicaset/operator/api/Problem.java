package io.redisreplicaset.operator.api;

import java.util.List;
import java.util.stream.Collectors;

/// One thing that is wrong with what a user wrote.
///
/// @param field its path as `kubectl` prints it, for example `spec.replicas`
/// @param wanted what would have been right
/// @param got what is there
public record Problem(String field, String wanted, String got) {
    /// One line for a condition, an Event or a terminal.
    public String sentence() {
        return field + ": wanted " + wanted + ", got " + got;
    }

    /// The sentences of all, in one line.
    public static String sentences(List<Problem> problems) {
        return problems.stream().map(Problem::sentence).collect(Collectors.joining("; "));
    }
}
