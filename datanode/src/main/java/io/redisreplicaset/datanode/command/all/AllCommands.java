package io.redisreplicaset.datanode.command.all;

import io.redisreplicaset.datanode.acl.KnownCommand;
import io.redisreplicaset.datanode.acl.KnownCommands;
import io.redisreplicaset.datanode.command.CommandFlag;
import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.acl.AclCommands;
import io.redisreplicaset.datanode.command.admin.AdminCommands;
import io.redisreplicaset.datanode.command.bits.BitCommands;
import io.redisreplicaset.datanode.command.connection.ConnectionCommands;
import io.redisreplicaset.datanode.command.geo.GeoCommands;
import io.redisreplicaset.datanode.command.hashes.HashCommands;
import io.redisreplicaset.datanode.command.hyperloglog.HyperLogLogCommands;
import io.redisreplicaset.datanode.command.keys.KeyCommands;
import io.redisreplicaset.datanode.command.lists.ListCommands;
import io.redisreplicaset.datanode.command.pubsub.PubSubCommands;
import io.redisreplicaset.datanode.command.replication.ReplicationCommands;
import io.redisreplicaset.datanode.command.scripts.FunctionCommands;
import io.redisreplicaset.datanode.command.scripts.ScriptCommands;
import io.redisreplicaset.datanode.command.sentinel.SentinelCommands;
import io.redisreplicaset.datanode.command.sets.SetCommands;
import io.redisreplicaset.datanode.command.sortedsets.SortedSetCommands;
import io.redisreplicaset.datanode.command.streams.StreamCommands;
import io.redisreplicaset.datanode.command.strings.StringCommands;
import io.redisreplicaset.datanode.command.transactions.TransactionCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Every command that a node has.
public final class AllCommands {
    private static final KnownCommands KNOWN = knownOf(table().add(SentinelCommands.forRules()));

    private AllCommands() {}

    /// Builds a new table of all commands. Each table has its own `INFO commandstats` counters.
    public static CommandTable table() {
        CommandTable table = new CommandTable();
        AclCommands.register(table);
        AdminCommands.register(table);
        BitCommands.register(table);
        ConnectionCommands.register(table);
        FunctionCommands.register(table);
        GeoCommands.register(table);
        HashCommands.register(table);
        HyperLogLogCommands.register(table);
        KeyCommands.register(table);
        ListCommands.register(table);
        PubSubCommands.register(table);
        ReplicationCommands.register(table);
        ScriptCommands.register(table);
        SetCommands.register(table);
        SortedSetCommands.register(table);
        StreamCommands.register(table);
        StringCommands.register(table);
        TransactionCommands.register(table);
        return table;
    }

    /// The commands that ACL rules can name. Identical for data nodes and Sentinels, and unaffected by
    /// `rename-command`.
    public static KnownCommands known() {
        return KNOWN;
    }

    private static KnownCommands knownOf(CommandTable table) {
        Map<String, CommandSpec> byName = new TreeMap<>();
        for (CommandSpec command : table.all()) {
            byName.put(command.name(), command);
            for (CommandSpec sub : command.subcommands().values()) {
                byName.put(sub.name(), sub);
            }
        }
        List<KnownCommand> known = new ArrayList<>();
        for (CommandSpec spec : byName.values()) {
            known.add(new KnownCommand(
                    known.size(), spec.name(), spec.categories(), spec.channels(), spec.has(CommandFlag.NO_AUTH)));
        }
        return new KnownCommands(known);
    }
}
