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
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;

/// CLUSTER and related commands. All return Redis's "cluster support disabled" error, by which clients detect a
/// non-cluster server.
final class ClusterCommands {
    private static final String REFUSED = "Not supported: this server has no cluster mode.";
    private static final CommandHandler REFUSE = _ -> {
        throw new ErrorReply("ERR This instance has cluster support disabled");
    };

    private ClusterCommands() {}

    static void register(CommandTable table) {
        table.add(cluster());
        table.add(define(CommandGroup.CLUSTER, "asking", 1, "3.0.0", REFUSED)
                .complexity("O(1)")
                .flags(FAST)
                .categories(Category.CONNECTION)
                .runs(REFUSE));
        table.add(define(CommandGroup.CLUSTER, "readonly", 1, "3.0.0", REFUSED)
                .complexity("O(1)")
                .flags(LOADING, STALE, FAST)
                .categories(Category.CONNECTION)
                .runs(REFUSE));
        table.add(define(CommandGroup.CLUSTER, "readwrite", 1, "3.0.0", REFUSED)
                .complexity("O(1)")
                .flags(LOADING, STALE, FAST)
                .categories(Category.CONNECTION)
                .runs(REFUSE));
    }

    private static Command cluster() {
        return define(CommandGroup.CLUSTER, "cluster", -2, "3.0.0", "Not supported: this server has no cluster mode.")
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
                        named("count-failure-reports", 3, "3.0.0", REFUSED)
                                .arguments("node-id")
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(ADMIN, STALE),
                        REFUSE)
                .sub(
                        named("countkeysinslot", 3, "3.0.0", REFUSED)
                                .arguments("slot:integer")
                                .complexity("O(1)")
                                .flags(STALE),
                        REFUSE)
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
                        named("getkeysinslot", 4, "3.0.0", REFUSED)
                                .arguments("slot:integer count:integer")
                                .complexity("O(log(N))")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        REFUSE)
                .sub(HelpText.since("5.0.0"), REFUSE)
                .sub(
                        named("info", 2, "3.0.0", REFUSED)
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        REFUSE)
                .sub(
                        named("keyslot", 3, "3.0.0", REFUSED)
                                .arguments("key:string")
                                .complexity("O(N)")
                                .flags(STALE),
                        REFUSE)
                .sub(
                        named("links", 2, "7.0.0", REFUSED)
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        REFUSE)
                .sub(
                        named("meet", -4, "3.0.0", REFUSED)
                                .arguments("ip port:integer [cluster-bus-port:integer@4.0.0]")
                                .complexity("O(1)")
                                .flags(ADMIN, STALE, NO_ASYNC_LOADING),
                        REFUSE)
                .sub(named("myid", 2, "3.0.0", REFUSED).complexity("O(1)").flags(STALE), REFUSE)
                .sub(
                        named("myshardid", 2, "7.2.0", REFUSED)
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        REFUSE)
                .sub(
                        named("nodes", 2, "3.0.0", REFUSED)
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(STALE),
                        REFUSE)
                .sub(
                        named("replicas", 3, "5.0.0", REFUSED)
                                .arguments("node-id")
                                .complexity("O(1)")
                                .hints("nondeterministic_output")
                                .flags(ADMIN, STALE),
                        REFUSE)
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
                        named("shards", 2, "7.0.0", REFUSED)
                                .complexity("O(N)")
                                .hints("nondeterministic_output")
                                .flags(LOADING, STALE),
                        REFUSE)
                .sub(
                        named("slaves", 3, "3.0.0", REFUSED)
                                .arguments("node-id")
                                .complexity("O(1)")
                                .deprecated("5.0.0", "CLUSTER REPLICAS")
                                .hints("nondeterministic_output")
                                .flags(ADMIN, STALE),
                        REFUSE)
                .sub(
                        named("slots", 2, "3.0.0", REFUSED)
                                .complexity("O(N)")
                                .deprecated("7.0.0", "CLUSTER SHARDS")
                                .hints("nondeterministic_output")
                                .flags(LOADING, STALE),
                        REFUSE)
                .container();
    }
}
