package io.redisreplicaset.datanode.command.family;

import io.redisreplicaset.datanode.acl.KnownCommand;
import io.redisreplicaset.datanode.acl.KnownCommands;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.family.acl.AclCommands;
import io.redisreplicaset.datanode.command.family.admin.AdminCommands;
import io.redisreplicaset.datanode.command.family.bits.BitCommands;
import io.redisreplicaset.datanode.command.family.connection.ConnectionCommands;
import io.redisreplicaset.datanode.command.family.geo.GeoCommands;
import io.redisreplicaset.datanode.command.family.hashes.HashCommands;
import io.redisreplicaset.datanode.command.family.hyperloglog.HyperLogLogCommands;
import io.redisreplicaset.datanode.command.family.keys.KeyCommands;
import io.redisreplicaset.datanode.command.family.lists.ListCommands;
import io.redisreplicaset.datanode.command.family.pubsub.PubSubCommands;
import io.redisreplicaset.datanode.command.family.replication.ReplicationCommands;
import io.redisreplicaset.datanode.command.family.scripts.FunctionCommands;
import io.redisreplicaset.datanode.command.family.scripts.ScriptCommands;
import io.redisreplicaset.datanode.command.family.sentinel.SentinelCommands;
import io.redisreplicaset.datanode.command.family.sets.SetCommands;
import io.redisreplicaset.datanode.command.family.sortedsets.SortedSetCommands;
import io.redisreplicaset.datanode.command.family.streams.StreamCommands;
import io.redisreplicaset.datanode.command.family.strings.StringCommands;
import io.redisreplicaset.datanode.command.family.transactions.TransactionCommands;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.value.ExtendedTypes;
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
        ExtendedTypes.all().forEach(type -> table.add((DataType) type));
        return table;
    }

    /// The commands that ACL rules can refer to. The list is the same on data nodes and Sentinels, and
    /// `rename-command` does not change it.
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
