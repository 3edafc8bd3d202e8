package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_ASYNC_LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_MULTI;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.NodeControl;
import io.redisreplicaset.datanode.command.SnapshotControl;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;

/// Server administration commands, such as INFO, SAVE, FLUSHALL and SHUTDOWN.
public final class AdminCommands {
    private AdminCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "info", -1, "1.0.0", "Reports server state and statistics by section.")
                .arguments("[section...]")
                .complexity("O(1)")
                .hints("nondeterministic_output", "request_policy:all_shards", "response_policy:special")
                .flags(LOADING, STALE)
                .categories(Category.DANGEROUS)
                .runs(AdminCommands::info));
        table.add(define(CommandGroup.SERVER, "dbsize", 1, "1.0.0", "Counts the keys in the selected database.")
                .complexity("O(1)")
                .hints("request_policy:all_shards", "response_policy:agg_sum")
                .flags(READONLY, FAST)
                .categories(Category.KEYSPACE)
                .runs(in -> in.reply().integer(in.database().visibleSize())));
        table.add(define(CommandGroup.SERVER, "flushdb", -1, "1.0.0", "Deletes all keys of the database.")
                .arguments("[flush-type(ASYNC@4.0.0|SYNC@6.2.0)]")
                .complexity("O(N)")
                .hints("request_policy:all_shards", "response_policy:all_succeeded")
                .flags(WRITE, FREES_MEMORY)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .runs(AdminCommands::flushDb));
        table.add(define(CommandGroup.SERVER, "flushall", -1, "1.0.0", "Deletes all keys of all databases.")
                .arguments("[flush-type(ASYNC@4.0.0|SYNC@6.2.0)]")
                .complexity("O(N)")
                .hints("request_policy:all_shards", "response_policy:all_succeeded")
                .flags(WRITE, FREES_MEMORY)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .runs(AdminCommands::flushAll));
        table.add(define(CommandGroup.SERVER, "swapdb", 3, "4.0.0", "Exchanges the contents of two databases.")
                .arguments("index1:integer index2:integer")
                .complexity("O(N)")
                .flags(WRITE, FAST)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .runs(AdminCommands::swapDb));
        table.add(define(
                        CommandGroup.SERVER,
                        "time",
                        1,
                        "2.6.0",
                        "Returns the server's Unix time in seconds and microseconds.")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(LOADING, STALE, FAST)
                .runs(AdminCommands::time));
        table.add(define(
                        CommandGroup.SERVER,
                        "save",
                        1,
                        "1.0.0",
                        "Writes an RDB file, blocking all clients until it is done.")
                .complexity("O(N)")
                .flags(ADMIN, NOSCRIPT, NO_MULTI, NO_ASYNC_LOADING)
                .runs(in -> {
                    in.node().snapshots().saveNow();
                    in.reply().ok();
                }));
        table.add(define(CommandGroup.SERVER, "bgsave", -1, "1.0.0", "Writes an RDB file in the background.")
                .arguments("[operation(SCHEDULE@3.2.2|CANCEL@8.1.0)]")
                .complexity("O(1)")
                .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
                .runs(AdminCommands::bgSave));
        table.add(define(CommandGroup.SERVER, "bgrewriteaof", 1, "1.0.0", "Starts an AOF rewrite in the background.")
                .complexity("O(1)")
                .flags(ADMIN, NOSCRIPT, NO_ASYNC_LOADING)
                .runs(in -> in.reply().simple(in.node().appendOnly().rewrite(in.isInTransaction()))));
        table.add(define(
                        CommandGroup.SERVER,
                        "lastsave",
                        1,
                        "1.0.0",
                        "Returns the Unix time at which an RDB save last succeeded.")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(LOADING, STALE, FAST)
                .categories(Category.ADMIN, Category.DANGEROUS)
                .runs(in -> in.reply().integer(in.node().snapshots().lastSaveSeconds())));
        table.add(define(CommandGroup.SERVER, "shutdown", -1, "1.0.0", "Stops the server.")
                .arguments("[save-selector(NOSAVE|SAVE)] [NOW@7.0.0] [FORCE@7.0.0] [ABORT@7.0.0]")
                .complexity("O(N)")
                .flags(ADMIN, NOSCRIPT, LOADING, STALE, NO_MULTI, ALLOW_BUSY)
                .runs(AdminCommands::shutdown));
        table.add(define(CommandGroup.SERVER, "monitor", 1, "1.0.0", "Shows every command that the server runs.")
                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                .runs(AdminCommands::monitor));
        ClusterCommands.register(table);
        ConfigCommands.register(table);
        CommandCommands.register(table);
        CommandLogCommands.register(table);
        HotKeysCommands.register(table);
        LatencyCommands.register(table);
        LolwutCommand.register(table);
        MemoryCommands.register(table);
        ModuleCommands.register(table);
        DebugCommands.register(table);
    }

    private static void info(Invocation in) {
        List<String> sections =
                in.texts(1, in.count()).stream().map(Ascii::lowerCase).toList();
        in.reply().verbatim("txt", in.node().control().info(sections));
    }

    /// Validates SYNC or ASYNC. Both behave alike: keys disappear at once and their memory is freed incrementally.
    private static void requireFlushMode(Invocation in) {
        if (in.count() > 2 || (in.count() == 2 && !in.is(1, "async") && !in.is(1, "sync"))) {
            throw ErrorReply.syntax();
        }
    }

    private static void flushDb(Invocation in) {
        requireFlushMode(in);
        in.node().watches().replaced(in.database(), null, in.nowMillis());
        in.node().invalidations().allChanged();
        in.changed(in.node().keyspace().clear(in.database()));
        in.node().runtimeState().databaseFlushed(in, in.database().index());
        // Propagate even if the database was empty: replicas may have keys that this node lacks.
        in.propagateAnyway();
        in.reply().ok();
    }

    private static void flushAll(Invocation in) {
        requireFlushMode(in);
        for (Database database : in.node().keyspace().databases()) {
            in.node().watches().replaced(database, null, in.nowMillis());
        }
        in.node().invalidations().allChanged();
        in.changed(in.node().keyspace().clear());
        in.node().snapshots().allRemoved();
        // Only database 0 is certain: valkey-search may keep the indexes of the others.
        in.node().runtimeState().databaseFlushed(in, 0);
        in.propagateAnyway();
        in.reply().ok();
    }

    private static void swapDb(Invocation in) {
        in.node().cluster().requireSingleShard(in.client(), "ERR SWAPDB is not allowed in cluster mode");
        long firstIndex = in.longArgument(1, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid first DB index");
        long secondIndex = in.longArgument(2, Integer.MIN_VALUE, Integer.MAX_VALUE, "ERR invalid second DB index");
        Database first = in.node().database(firstIndex);
        Database second = in.node().database(secondIndex);
        in.node().watches().replaced(first, second, in.nowMillis());
        in.node().watches().replaced(second, first, in.nowMillis());
        in.node().keyspace().swap(first.index(), second.index());
        in.changed();
        in.reply().ok();
    }

    private static void time(Invocation in) {
        long micros = in.node().control().unixMicros();
        in.reply().array(2);
        in.reply().bulk(micros / 1_000_000);
        in.reply().bulk(micros % 1_000_000);
    }

    private static void bgSave(Invocation in) {
        if (in.count() == 2 && in.is(1, "cancel")) {
            in.reply().simple(in.node().snapshots().cancelSave());
            return;
        }
        boolean schedule = in.count() == 2 && in.is(1, "schedule");
        if (in.count() > 2 || (in.count() == 2 && !schedule)) {
            throw ErrorReply.syntax();
        }
        SnapshotControl snapshots = in.node().snapshots();
        // The operator repeats BGSAVE until one starts at once, which a postponed save never does.
        String status = in.client().isControl()
                ? snapshots.saveUrgently(schedule, in.isInTransaction())
                : snapshots.saveInBackground(schedule, in.isInTransaction());
        in.reply().simple(status);
    }

    private static void monitor(Invocation in) {
        if (in.isInTransaction()) {
            throw new ErrorReply("ERR MONITOR isn't allowed for DENY BLOCKING client");
        }
        in.client().monitor(true);
        in.reply().ok();
    }

    private static void shutdown(Invocation in) {
        NodeControl.SaveOnExit save = NodeControl.SaveOnExit.BY_SAVE_POINTS;
        boolean now = false;
        boolean force = false;
        for (int i = 1; i < in.count(); i++) {
            if (in.is(i, "nosave") && save != NodeControl.SaveOnExit.ALWAYS) {
                save = NodeControl.SaveOnExit.NEVER;
            } else if (in.is(i, "save") && save != NodeControl.SaveOnExit.NEVER) {
                save = NodeControl.SaveOnExit.ALWAYS;
            } else if (in.is(i, "now")) {
                now = true;
            } else if (in.is(i, "force")) {
                force = true;
            } else if (in.is(i, "abort") && in.count() == 2) {
                abortShutdown(in);
                return;
            } else {
                throw ErrorReply.syntax();
            }
        }
        if (in.node().scripts().isBusy()) {
            if (save != NodeControl.SaveOnExit.NEVER) {
                throw in.node().scripts().busy();
            }
            if (in.node().membership().isMember() && in.node().scripts().abortThenShutDown()) {
                in.client().block(new BlockReason.ForShutdown());
                return;
            }
            in.node().scripts().endForShutdown();
        } else if (in.node().membership().isMember()) {
            // In a replica set, SHUTDOWN ignores NOW and NOSAVE. With NOW, a master would exit before a replica takes
            // over, and lose writes. With NOSAVE, the node could not prove after a restart that it still has every
            // acknowledged write.
            save = NodeControl.SaveOnExit.ALWAYS;
            now = false;
        }
        in.node().control().shutdown(save, now, force);
        in.client().block(new BlockReason.ForShutdown());
    }

    private static void abortShutdown(Invocation in) {
        if (!in.node().control().abortShutdown()) {
            throw new ErrorReply("ERR No shutdown in progress.");
        }
        in.reply().ok();
    }
}
