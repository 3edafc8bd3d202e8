package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.command.CommandLog;
import io.redisreplicaset.datanode.command.CommandLogs;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;

/// SLOWLOG, and Valkey's COMMANDLOG, which also shows large requests and replies.
final class CommandLogCommands {
    private static final int DEFAULT_COUNT = 10;
    private static final String TYPE_ARGUMENT = "type(SLOW|LARGE-REQUEST|LARGE-REPLY)";
    private static final String TYPE_HELP = "(SLOW|LARGE-REQUEST|LARGE-REPLY)";

    private CommandLogCommands() {}

    static void register(CommandTable table) {
        registerSlowLog(table);
        registerCommandLog(table);
    }

    private static void registerSlowLog(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "slowlog", -2, "2.2.12", "Reads and clears the slow log.")
                .sub(
                        named(
                                        "get",
                                        -2,
                                        "2.2.12",
                                        "Returns the latest slow commands: id, time, microseconds, arguments, client.")
                                .arguments("[count:integer]")
                                .help("[<count>]")
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "nondeterministic_output")
                                .flags(ADMIN, LOADING, STALE),
                        CommandLogCommands::getSlow)
                .sub(
                        named("len", 2, "2.2.12", "Counts the slow log entries.")
                                .help("")
                                .complexity("O(1)")
                                .hints("request_policy:all_nodes", "response_policy:agg_sum", "nondeterministic_output")
                                .flags(ADMIN, LOADING, STALE),
                        in -> in.reply().integer(in.node().commandLogs().slow().size()))
                .sub(
                        named("reset", 2, "2.2.12", "Empties the slow log.")
                                .help("")
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, LOADING, STALE),
                        in -> reset(in, in.node().commandLogs().slow()))
                .sub(HelpText.since("6.2.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static void registerCommandLog(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "commandlog", -2, "8.1.0", "Reads and clears the command logs.")
                .sub(
                        named("get", 4, "8.1.0", "Returns a log's latest entries, in the format of SLOWLOG GET.")
                                .arguments("count:integer " + TYPE_ARGUMENT)
                                .help("<count> " + TYPE_HELP)
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "nondeterministic_output")
                                .flags(ADMIN, LOADING, STALE),
                        in -> replyLatest(in, count(in), namedLog(in)))
                .sub(
                        named("len", 3, "8.1.0", "Counts a log's entries.")
                                .arguments(TYPE_ARGUMENT)
                                .help(TYPE_HELP)
                                .complexity("O(1)")
                                .hints("request_policy:all_nodes", "response_policy:agg_sum", "nondeterministic_output")
                                .flags(ADMIN, LOADING, STALE),
                        in -> in.reply().integer(namedLog(in).size()))
                .sub(
                        named("reset", 3, "8.1.0", "Empties a log.")
                                .arguments(TYPE_ARGUMENT)
                                .help(TYPE_HELP)
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, LOADING, STALE),
                        in -> reset(in, namedLog(in)))
                .sub(HelpText.since("8.1.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    /// The log that the last argument names.
    private static CommandLog namedLog(Invocation in) {
        CommandLogs logs = in.node().commandLogs();
        return switch (Ascii.lowerCase(in.text(in.count() - 1))) {
            case "slow" -> logs.slow();
            case "large-request" -> logs.largeRequests();
            case "large-reply" -> logs.largeReplies();
            default ->
                throw new ErrorReply("ERR type should be one of the following: slow, large-request, large-reply");
        };
    }

    private static void reset(Invocation in, CommandLog log) {
        log.clear();
        in.reply().ok();
    }

    private static void getSlow(Invocation in) {
        if (in.count() > 3) {
            throw ErrorReply.subcommandSyntax(in.text(1), "SLOWLOG");
        }
        replyLatest(
                in,
                in.count() == 3 ? count(in) : DEFAULT_COUNT,
                in.node().commandLogs().slow());
    }

    private static int count(Invocation in) {
        long count = in.longArgument(2, -1, Long.MAX_VALUE, "ERR count should be greater than or equal to -1");
        return count == -1 ? Integer.MAX_VALUE : (int) Math.min(count, Integer.MAX_VALUE);
    }

    private static void replyLatest(Invocation in, int count, CommandLog log) {
        List<CommandLog.LoggedCommand> latest = log.latest(count);
        in.reply().array(latest.size());
        for (CommandLog.LoggedCommand entry : latest) {
            in.reply().array(6);
            in.reply().integer(entry.id());
            in.reply().integer(entry.unixSeconds());
            in.reply().integer(entry.amount());
            in.reply().array(entry.arguments().size());
            entry.arguments().forEach(in.reply()::bulk);
            in.reply().bulk(entry.clientAddress());
            in.reply().bulk(entry.clientName());
        }
    }
}
