package io.redisreplicaset.datanode.command.spec;

import java.util.List;

/// A command's documentation for COMMAND INFO, COMMAND DOCS and HELP. Absent texts are empty. The metadata matches
/// Redis 7.4, Redis 8 for newer commands, and Valkey 9.1 for those that Redis lacks.
///
/// @param syntax the argument syntax, which [Argument#parse] parses on demand
/// @param hints command tips for clients and proxies
/// @param isInternal whether the command is meant for servers and tests, not for applications
public record CommandDocs(
        String since,
        String summary,
        String complexity,
        String syntax,
        List<String> hints,
        String deprecatedSince,
        String replacedBy,
        boolean isInternal,
        List<Usage> usages) {

    /// One HELP entry.
    ///
    /// @param arguments the syntax after the name, in Redis's wording
    public record Usage(String arguments, String text) {}

    public CommandDocs {
        hints = List.copyOf(hints);
        usages = List.copyOf(usages);
    }

    public List<Argument> arguments() {
        return Argument.parse(syntax);
    }
}
