package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.SlowLog;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.List;

/// The SLOWLOG command.
final class SlowLogCommands {
    private static final int DEFAULT_COUNT = 10;

    private SlowLogCommands() {}

    static void register(CommandTable table) {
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
                        SlowLogCommands::get)
                .sub(
                        named("len", 2, "2.2.12", "Counts the slow log entries.")
                                .help("")
                                .complexity("O(1)")
                                .hints("request_policy:all_nodes", "response_policy:agg_sum", "nondeterministic_output")
                                .flags(ADMIN, LOADING, STALE),
                        in -> in.reply().integer(in.node().slowLog().size()))
                .sub(
                        named("reset", 2, "2.2.12", "Empties the slow log.")
                                .help("")
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, LOADING, STALE),
                        in -> {
                            in.node().slowLog().clear();
                            in.reply().ok();
                        })
                .sub(HelpText.since("6.2.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static void get(Invocation in) {
        if (in.count() > 3) {
            throw ErrorReply.subcommandSyntax(in.text(1), "SLOWLOG");
        }
        long count = in.count() == 3
                ? in.longArgument(2, -1, Integer.MAX_VALUE, "ERR count should be greater than or equal to -1")
                : DEFAULT_COUNT;
        List<SlowLog.SlowCommand> latest = in.node().slowLog().latest(count == -1 ? Integer.MAX_VALUE : (int) count);
        in.reply().array(latest.size());
        for (SlowLog.SlowCommand slow : latest) {
            in.reply().array(6);
            in.reply().integer(slow.id());
            in.reply().integer(slow.unixSeconds());
            in.reply().integer(slow.micros());
            in.reply().array(slow.arguments().size());
            slow.arguments().forEach(in.reply()::bulk);
            in.reply().bulk(slow.clientAddress());
            in.reply().bulk(slow.clientName());
        }
    }
}
