package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandBuilder;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.value.ExtendedType;

/// Registers the JSON commands.
///
/// Their key specs are stricter than RedisJSON's, which declare neither the kind of access nor all keys. Those would
/// let a user with read-only key permissions write, and let JSON.MGET miss keys on other shards.
public final class JsonCommands {
    private JsonCommands() {}

    /// @param type the type of the documents that the commands create
    public static void register(CommandTable table, ExtendedType type) {
        JsonCodec codec = new JsonCodec();
        JsonWrite.Factory writes = new JsonWrite.Factory(type, codec);
        new GetCommands(codec).register(table);
        new InspectCommands(codec).register(table);
        SetCommands.register(table, writes);
        MergeCommand.register(table, writes);
        DeleteCommands.register(table, writes);
        new ScalarCommands(codec).register(table, writes);
        new ArrayCommands(codec).register(table, writes);
    }

    /// Starts the definition of the command `json.<name>`.
    ///
    /// @param since the first release of RedisJSON that has it
    static CommandBuilder define(String name, int arity, String since, String summary) {
        return CommandBuilder.define(CommandGroup.MODULE, "json." + name, arity, since, summary)
                .categories(Category.JSON);
    }
}
