package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_ASYNC_LOADING;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.family.shared.ModuleList;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// MODULE: no module can be loaded, but the built-in data types are listed under the names of Redis's modules.
final class ModuleCommands {
    private ModuleCommands() {}

    static void register(CommandTable table) {
        table.add(
                define(CommandGroup.SERVER, "module", -2, "4.0.0", "Module commands; this server cannot load modules.")
                        .sub(
                                named("list", 2, "4.0.0", "Lists the Redis modules whose data types are built in.")
                                        .help("")
                                        .complexity("O(N)")
                                        .hints("nondeterministic_output_order")
                                        .flags(ADMIN, NOSCRIPT),
                                in -> ModuleList.write(in.reply(), in.commands().dataTypes()))
                        .sub(
                                named("load", -3, "4.0.0", "Not supported: this server cannot load modules.")
                                        .arguments("path [arg...]")
                                        .complexity("O(1)")
                                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING),
                                ModuleCommands::refuse)
                        .sub(
                                named("loadex", -3, "7.0.0", "Not supported: this server cannot load modules.")
                                        .arguments("path [CONFIG=configs(name value)...!] [ARGS=args...]")
                                        .complexity("O(1)")
                                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING),
                                ModuleCommands::refuse)
                        .sub(
                                named("unload", 3, "4.0.0", "Not supported: this server cannot load modules.")
                                        .arguments("name")
                                        .complexity("O(1)")
                                        .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING),
                                ModuleCommands::refuse)
                        .sub(HelpText.since("5.0.0"), HelpText.OF_SUBCOMMANDS)
                        .container());
    }

    private static void refuse(Invocation in) {
        throw new ErrorReply("ERR This server can't load modules: they depend on the internals of redis-server");
    }
}
