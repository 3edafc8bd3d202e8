package io.redisreplicaset.datanode.command;

import java.util.List;

/// What is only told of a command, by COMMAND INFO, COMMAND DOCS and HELP. A text is empty where there is nothing to
/// tell. The facts are those of redis-server 7.0.15; of newer commands those of Redis 8.0, and of Valkey 9.1 for
/// DELIFEQ.
///
/// @param syntax its arguments, as [Argument#parse] reads them; that is done when somebody asks
/// @param hints for clients and proxies
/// @param isInternal servers and tests send it, and no application
public record Manual(
        String since,
        String summary,
        String complexity,
        String syntax,
        List<String> hints,
        String deprecatedSince,
        String replacedBy,
        boolean isInternal,
        List<Usage> usages) {

    /// One entry of HELP.
    ///
    /// @param arguments what follows the name, in Redis's words
    public record Usage(String arguments, String text) {}

    public Manual {
        hints = List.copyOf(hints);
        usages = List.copyOf(usages);
    }

    public List<Argument> arguments() {
        return Argument.parse(syntax);
    }
}
