package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FOR_TEST_SCRIPTS;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ValueType;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.DatasetDigest;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.DumpPayload;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// DEBUG: inspection and fault injection. Disabled unless `enable-debug-command` allows it.
///
/// Subcommands for Redis's internal structures (STRUCTSIZE, SDSLEN, LISTPACK, QUICKLIST, MALLCTL, REPLYBUFFER,
/// CLIENT-EVICTION) are omitted because this server's structures differ. RESTART and CRASH-AND-RECOVER are omitted
/// because a supervisor starts this process.
final class DebugCommands {
    private static final int MAX_SLEEP_SECONDS = 600;

    private static final byte[] SET = Ascii.bytes("SET");

    /// The most bytes that a replicated SET needs in addition to its key and value: the command name and RESP framing.
    private static final int SET_FRAME_BYTES = 48;

    private DebugCommands() {}

    static void register(CommandTable table) {
        table.add(
                define(CommandGroup.SERVER, "debug", -2, "1.0.0", "Inspects the server and injects faults, for tests.")
                        .internal()
                        .flags(ADMIN, NOSCRIPT, LOADING, STALE, FOR_TEST_SCRIPTS)
                        .declaredBy(MemberDebug::declaration)
                        .runs(DebugCommands::run));
    }

    private static void run(Invocation in) {
        requireAllowed(in);
        if (in.node().membership().isMember()) {
            MemberDebug.requireSafe(in);
        }
        switch (Ascii.lowerCase(in.text(1))) {
            case "sleep" -> sleep(in);
            case "error" -> {
                require(in, 3);
                throw new ErrorReply(in.text(2));
            }
            case "config-rewrite-force-all" -> {
                in.node().config().rewriteAll();
                in.reply().ok();
            }
            case "pause-cron" -> {
                in.node().control().pauseTicks(flag(in));
                in.reply().ok();
            }
            case "set-skip-checksum-validation" -> {
                in.node().control().skipChecksums(flag(in));
                in.reply().ok();
            }
            case "digest" ->
                in.reply().simple(DatasetDigest.ofAll(in.node().keyspace().reader()));
            case "digest-value" -> digestValues(in);
            case "object" -> object(in);
            case "htstats" -> tableStats(in);
            case "client-enforce-reply-list" -> {
                in.node().clients().limitsSmallOutput(flag(in));
                in.reply().ok();
            }
            case "populate" -> populate(in);
            case "protocol" -> DebugProtocol.reply(in);
            case "reload" -> reload(in);
            case "fail-save" -> failSave(in);
            case "loadaof" -> loadAppendOnlyFile(in);
            case "aof-flush-sleep" -> delayAppends(in);
            case "replicate" -> replicate(in);
            case "change-repl-id" -> {
                in.node().replication().changeId();
                in.reply().ok();
            }
            case "set-active-expire" -> {
                in.node().control().activeExpiry(flag(in));
                in.reply().ok();
            }
            case "set-disable-deny-scripts" -> {
                in.node().scripts().allowDebug(flag(in));
                in.reply().ok();
            }
            case "quicklist-packed-threshold" -> packedThreshold(in);
            case "segfault", "panic", "assert", "oom" -> in.node().control().crash();
            case "log" -> {
                require(in, 3);
                in.node().control().log("DEBUG LOG: " + in.text(2));
                in.reply().ok();
            }
            case "help" -> help(in);
            default -> throw ErrorReply.subcommandSyntax(in.text(1), "DEBUG");
        }
    }

    private static void requireAllowed(Invocation in) {
        boolean isAllowed = switch (in.node().settings().get(Directives.ENABLE_DEBUG_COMMAND)) {
            case "yes" -> true;
            case "local" -> in.client().connection().isLoopback();
            default -> false;
        };
        if (!isAllowed) {
            throw new ErrorReply(
                    "ERR DEBUG command not allowed. If the enable-debug-command option is set to \"local\","
                            + " you can run it from a local connection, otherwise you need to set this option in the"
                            + " configuration file, and then restart the server.");
        }
    }

    private static boolean flag(Invocation in) {
        require(in, 3);
        return in.longArgument(2, 0, 1, "ERR argument must be 0 or 1") == 1;
    }

    private static void require(Invocation in, int count) {
        if (in.count() < count) {
            throw ErrorReply.subcommandSyntax(in.text(1), "DEBUG");
        }
    }

    /// DEBUG SLEEP: deliberately blocks the main thread to simulate a long pause.
    private static void sleep(Invocation in) {
        require(in, 3);
        double seconds;
        try {
            seconds = Double.parseDouble(in.text(2));
        } catch (NumberFormatException notNumber) {
            throw ErrorReply.notAFloat();
        }
        try {
            Thread.sleep((long) (Math.clamp(seconds, 0, MAX_SLEEP_SECONDS) * 1000));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        in.reply().ok();
    }

    /// DEBUG QUICKLIST-PACKED-THRESHOLD: sets the size at which a list element is stored in its own listpack. Tests
    /// lower it to exercise the code for large lists with little data.
    private static void packedThreshold(Invocation in) {
        require(in, 3);
        try {
            long bytes = new ValueType.Memory(0, Integer.MAX_VALUE).parse(List.of(in.text(2)));
            in.node().keyspace().values().limits().aloneInList(bytes);
        } catch (ConfigException refused) {
            throw new ErrorReply("ERR argument must be a memory value bigger than 1 and smaller than 4gb");
        }
        in.reply().ok();
    }

    private static void digestValues(Invocation in) {
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            StoredKey key = in.lookupNoStats(i);
            in.reply().simple(key == null ? "0".repeat(40) : DatasetDigest.ofValue(key));
        }
    }

    /// DEBUG OBJECT. Also finds an expired key, which a replica keeps until its master deletes it.
    private static void object(Invocation in) {
        require(in, 3);
        StoredKey key = in.database().find(in.bytes(2));
        if (key == null) {
            throw ErrorReply.noSuchKey();
        }
        long length = DumpPayload.valueBytes(key, in.node().settings().isOn(Directives.RDB_COMPRESSION));
        in.reply()
                .simple("Value at:0x" + Integer.toHexString(key.record()) + " refcount:1 encoding:"
                        + key.encoding().text() + " serializedlength:" + length + " lru:" + key.accessClock()
                        + " lru_seconds_idle:" + in.node().keyspace().access().idleSeconds(key.accessClock()));
    }

    /// DEBUG HTSTATS. The section for TTLs is empty, because they are not kept in a hash table.
    private static void tableStats(Invocation in) {
        require(in, 3);
        long index = in.longArgument(2, 0, in.node().keyspace().databaseCount() - 1, "ERR Out of range database");
        Database database = in.node().keyspace().database((int) index);
        in.reply().verbatim("txt", """
                [Dictionary HT]
                Hash table 0 stats (main hash table):
                 table size: %s
                 number of elements: %s
                [Expires HT]
                """.formatted(database.capacity(), database.size()));
    }

    private static void populate(Invocation in) {
        require(in, 3);
        long count = in.longArgument(2, 0, Integer.MAX_VALUE, "ERR value is out of range, must be positive");
        String prefix = in.count() > 3 ? in.text(3) : "key";
        int size = in.count() > 4 ? (int) in.longArgument(4, 0, Integer.MAX_VALUE, "ERR value is out of range") : 0;
        Database database = in.database();
        boolean replicates = in.node().membership().isMember();
        HeapBudget budget = new HeapBudget(in);
        for (long i = 0; i < count; i++) {
            byte[] key = (prefix + ":" + i).getBytes(StandardCharsets.UTF_8);
            if (database.find(key) != null) {
                continue;
            }
            byte[] text = ("value:" + i).getBytes(StandardCharsets.US_ASCII);
            long bytes = (long) key.length + Math.max(size, text.length);
            if (replicates) {
                budget.takeChanges(1, SET_FRAME_BYTES + bytes);
            } else {
                new HeapBudget(in).take(bytes); // the previous value is garbage
            }
            byte[] value = size == 0 ? text : java.util.Arrays.copyOf(text, size);
            if (!in.node().keyspace().prepare(bytes, 2)) {
                throw ErrorReply.memoryRefused();
            }
            database.strings().set(key, value, StoredKey.NO_EXPIRY);
            in.touched(key);
            if (replicates) {
                in.changed();
                in.propagateInstead(SET, key, value);
            }
            in.node().keyspace().endCommand();
        }
        in.reply().ok();
    }

    private static void reload(Invocation in) {
        boolean save = true;
        boolean flush = true;
        boolean merge = false;
        for (int i = 2; i < in.count(); i++) {
            if (in.is(i, "nosave")) {
                save = false;
            } else if (in.is(i, "noflush")) {
                flush = false;
            } else if (in.is(i, "merge")) {
                merge = true;
            } else {
                throw new ErrorReply("ERR DEBUG RELOAD only supports the MERGE, NOFLUSH and NOSAVE options.");
            }
        }
        try {
            in.node().control().reload(save, flush, merge);
        } finally {
            // Inside MULTI, DEBUG RELOAD sends the transaction's earlier writes to the replicas. Record the new
            // replication offset for this client, so that a later WAIT waits for those writes.
            in.client().lastWriteOffset(in.node().replication().offset());
        }
        in.reply().ok();
    }

    private static void loadAppendOnlyFile(Invocation in) {
        if (in.isInTransaction()) {
            throw new ErrorReply("ERR Command not allowed inside a transaction");
        }
        in.client().block(new BlockReason.ForDisk(in.node().appendOnly().reload()));
    }

    /// DEBUG FAIL-SAVE: fails the running save. Redis's tests kill the forked child for this, but this server has none.
    private static void failSave(Invocation in) {
        in.node().snapshots().failOnRequest();
        in.reply().ok();
    }

    private static void delayAppends(Invocation in) {
        require(in, 3);
        long micros = in.longArgument(2, 0, MAX_SLEEP_SECONDS * 1_000_000L, "ERR value is out of range");
        in.node().appendOnly().delayWrites(micros * 1000);
        in.reply().ok();
    }

    private static void replicate(Invocation in) {
        require(in, 3);
        byte[][] arguments = new byte[in.count() - 2][];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = in.bytes(2 + i);
        }
        in.node().replication().replicate(arguments);
        in.reply().ok();
    }

    private static void help(Invocation in) {
        HelpText.reply(in, """
                AOF-FLUSH-SLEEP <microseconds>
                    Delay each write to the AOF.
                ASSERT
                    End the process at once, as a crash would.
                CHANGE-REPL-ID
                    Generate a new replication id, so that no replica can do a partial sync.
                CLIENT-ENFORCE-REPLY-LIST <0|1>
                    Apply output buffer limits from the first byte (1) or from 16 KiB (0).
                CONFIG-REWRITE-FORCE-ALL
                    CONFIG REWRITE, including settings that have their default values.
                DIGEST
                    Return a hash of the entire data set.
                DIGEST-VALUE <key> [<key> ...]
                    Return a hash of each key's value.
                ERROR <string>
                    Reply with this text as an error.
                FAIL-SAVE
                    Make the running RDB save or AOF rewrite fail.
                HTSTATS <dbid>
                    Show how many keys a database has, and how many fit before its hash table grows.
                LOADAOF
                    Drop the data and read it again from the append-only file.
                LOG <message>
                    Write a line into the log.
                REPLICATE <string>
                    Send a command with its arguments to the replicas only.
                OBJECT <key>
                    Show a value's encoding, size and idle time.
                OOM
                    The same as ASSERT.
                PANIC
                    The same as ASSERT.
                POPULATE <count> [<prefix>] [<size>]
                    Create string keys.
                PROTOCOL <type>
                    Reply with a value of a RESP type.
                RELOAD [option ...]
                    Save the data and read it again. Options: NOSAVE, NOFLUSH, MERGE.
                SEGFAULT
                    The same as ASSERT.
                SET-ACTIVE-EXPIRE <0|1>
                    Enable or disable active expiry of keys.
                QUICKLIST-PACKED-THRESHOLD <size>
                    Set the size at which a list element gets its own listpack; 0 for the default.
                SET-SKIP-CHECKSUM-VALIDATION <0|1>
                    Accept (1) or reject (0) RDB files and RESTORE payloads with wrong checksums.
                SLEEP <seconds>
                    Block the main thread for this long.
                PAUSE-CRON <0|1>
                    Pause (1) or resume (0) periodic tasks.
                SET-DISABLE-DENY-SCRIPTS <0|1>
                    Allow (1) or deny (0) DEBUG and CLIENT LIST in scripts.
                """);
    }
}
