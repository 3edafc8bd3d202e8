package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_ASYNC_LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.slots.HashSlot;

/// CLUSTER, READONLY, READWRITE and ASKING. Outside cluster mode all return Redis's "cluster support disabled"
/// error, by which clients detect a non-cluster server.
final class ClusterCommands {
    private static final String REFUSED = "Not supported: the operator manages the topology.";

    private static final CommandHandler REFUSE = inClusterMode(in -> {
        throw new ErrorReply("ERR '" + in.spec().name()
                + "' is not supported, because the operator manages the topology. Change the RedisShardedSet instead");
    });

    private ClusterCommands() {}

    static void register(CommandTable table) {
        table.add(cluster());
        table.add(define(CommandGroup.CLUSTER, "asking", 1, "3.0.0", "Does nothing, as ASK is never sent.")
                .complexity("O(1)")
                .flags(FAST)
                .categories(Category.CONNECTION)
                .runs(inClusterMode(in -> in.reply().ok())));
        table.add(define(CommandGroup.CLUSTER, "readonly", 1, "3.0.0", "Lets this connection read from a replica.")
                .complexity("O(1)")
                .flags(LOADING, STALE, FAST)
                .categories(Category.CONNECTION)
                .runs(inClusterMode(in -> readOnly(in, true))));
        table.add(define(CommandGroup.CLUSTER, "readwrite", 1, "3.0.0", "Undoes READONLY.")
                .complexity("O(1)")
                .flags(LOADING, STALE, FAST)
                .categories(Category.CONNECTION)
                .runs(inClusterMode(in -> readOnly(in, false))));
    }

    private static CommandHandler inClusterMode(CommandHandler handler) {
        return in -> {
            if (!in.node().cluster().isEnabled()) {
                throw new ErrorReply("ERR This instance has cluster support disabled");
            }
            handler.run(in);
        };
    }

    private static void readOnly(Invocation in, boolean enabled) {
        in.client().readOnly(enabled);
        in.reply().ok();
    }

    private static Command cluster() {
        return define(CommandGroup.CLUSTER, "cluster", -2, "3.0.0", "Describes the shards and their hash slots.")
                .sub(
                        named("addslots", -3, "3.0.0", REFUSED)
                                .arguments("slot:integer...")
                                .complexity("O(N)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("addslotsrange", -4, "7.0.0", REFUSED)
                                .arguments("range(start-slot:integer end-slot:integer)...")
                                .complexity("O(N)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("bumpepoch", 2, "3.0.0", REFUSED)
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("count-failure-reports", 3, "3.0.0", "Returns 0: the operator detects failures.")
                                .help("<node-id>")
                                .arguments("node-id")
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(ADMIN, STALE),
                        inClusterMode(ClusterReports::countFailureReports))
                .sub(
                        named("countkeysinslot", 3, "3.0.0", "Counts the keys in a hash slot.")
                                .help("<slot>")
                                .arguments("slot:integer")
                                .complexity("O(1)")
                                .flags(STALE),
                        inClusterMode(SlotKeys::count))
                .sub(
                        named("delslots", -3, "3.0.0", REFUSED)
                                .arguments("slot:integer...")
                                .complexity("O(N)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("delslotsrange", -4, "7.0.0", REFUSED)
                                .arguments("range(start-slot:integer end-slot:integer)...")
                                .complexity("O(N)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("failover", -2, "3.0.0", REFUSED)
                                .arguments("[options(FORCE|TAKEOVER)]")
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("flushslots", 2, "3.0.0", REFUSED)
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("forget", 3, "3.0.0", REFUSED)
                                .arguments("node-id")
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("getkeysinslot", 4, "3.0.0", "Lists keys of a hash slot.")
                                .help("<slot> <count>")
                                .arguments("slot:integer count:integer")
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        inClusterMode(SlotKeys::list))
                .sub(HelpText.since("5.0.0"), inClusterMode(HelpText.OF_SUBCOMMANDS))
                .sub(
                        named("info", 2, "3.0.0", "Summarizes the state of the cluster.")
                                .help("")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        inClusterMode(ClusterReports::info))
                .sub(
                        named("keyslot", 3, "3.0.0", "Computes a key's hash slot.")
                                .help("<key>")
                                .arguments("key:string")
                                .complexity("O(N)")
                                .flags(STALE),
                        inClusterMode(in -> in.reply().integer(HashSlot.of(in.bytes(2)))))
                .sub(
                        named("links", 2, "7.0.0", "Returns an empty list: there is no cluster bus.")
                                .help("")
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        inClusterMode(in -> in.reply().array(0)))
                .sub(
                        named("meet", -4, "3.0.0", REFUSED)
                                .arguments("ip port:integer [cluster-bus-port:integer@4.0.0]")
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("myid", 2, "3.0.0", "Returns the id under which this node is listed.")
                                .help("")
                                .complexity("O(1)")
                                .flags(STALE),
                        inClusterMode(ClusterReports::myId))
                .sub(
                        named("myshardid", 2, "7.2.0", "Returns the id of this node's shard.")
                                .help("")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        inClusterMode(ClusterReports::myShardId))
                .sub(
                        named("nodes", 2, "3.0.0", "Lists all nodes, one per line.")
                                .help("")
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        inClusterMode(ClusterReports::nodes))
                .sub(
                        named("replicas", 3, "5.0.0", "Lists a master's replicas.")
                                .help("<node-id>")
                                .arguments("node-id")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(ADMIN, STALE),
                        inClusterMode(ClusterReports::replicas))
                .sub(
                        named("replicate", 3, "3.0.0", REFUSED)
                                .arguments("node-id")
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("reset", -2, "3.0.0", REFUSED)
                                .arguments("[reset-type(HARD|SOFT)]")
                                .complexity("O(N)")
                                .flags(ADMIN, NOSCRIPT, STALE),
                        REFUSE)
                .sub(
                        named("saveconfig", 2, "3.0.0", REFUSED)
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("set-config-epoch", 3, "3.0.0", REFUSED)
                                .arguments("config-epoch:integer")
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("setslot", -4, "3.0.0", REFUSED)
                                .arguments("""
                        slot:integer subcommand(IMPORTING=importing/node-id|MIGRATING=migrating/node-id|
                        NODE=node/node-id|STABLE)
                        """)
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(
                        named("shards", 2, "7.0.0", "Lists the shards with their slots and nodes.")
                                .help("")
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(LOADING, STALE),
                        inClusterMode(ClusterReports::shards))
                .sub(
                        named("slaves", 3, "3.0.0", "Lists a master's replicas.")
                                .arguments("node-id")
                                .complexity("O(1)")
                                .deprecated("5.0.0", "CLUSTER REPLICAS")
                                .hints("nondeterministic_output")
                                .flags(ADMIN, STALE),
                        inClusterMode(ClusterReports::replicas))
                .sub(
                        named("slot-stats", -4, "8.2.0", "Reports the keys and the traffic of this shard's slots.")
                                .help("SLOTSRANGE <start-slot> <end-slot>")
                                .help("ORDERBY <metric> [LIMIT <limit>] [ASC|DESC]", "The same, sorted by a metric.")
                                .arguments("""
                        filter(SLOTSRANGE=slotsrange(start-slot:integer end-slot:integer)|
                        ORDERBY=orderby(metric [LIMIT=limit:integer] [order(ASC|DESC)]))
                        """)
                                .complexity("O(N)")
                                .hints("nondeterministic_output", "request_policy:all_shards")
                                .flags(LOADING, STALE),
                        inClusterMode(SlotStatsCommand::run))
                .sub(
                        named("slots", 2, "3.0.0", "Lists the slot ranges with their nodes.")
                                .help("")
                                .complexity("O(N)")
                                .deprecated("7.0.0", "CLUSTER SHARDS")
                                .hints("nondeterministic_output")
                                .flags(LOADING, STALE),
                        inClusterMode(ClusterReports::slots))
                .container();
    }
}
