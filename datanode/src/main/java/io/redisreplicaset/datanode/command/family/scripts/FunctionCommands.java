package io.redisreplicaset.datanode.command.family.scripts;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.MAY_REPLICATE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_MANDATORY_KEYS;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.RUNS_SCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.SKIP_MONITOR;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.FunctionControl;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.persistence.rdb.LibrariesPayload;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.FunctionLibraries;
import io.redisreplicaset.datanode.script.LibraryFunction;
import io.redisreplicaset.datanode.script.ScriptFailure;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The commands for Redis functions: FCALL, FCALL_RO and FUNCTION.
public final class FunctionCommands {
    private static final int NAME = 1;
    private static final int KEY_COUNT = 2;

    private FunctionCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.SCRIPTING, "fcall", -3, "7.0.0", "Calls a function.")
                .arguments("function numkeys:integer [key...] [arg...]")
                .flags(NOSCRIPT, STALE, SKIP_MONITOR, MAY_REPLICATE, NO_MANDATORY_KEYS, RUNS_SCRIPT)
                .countedKeys(KEY_COUNT, KeyUse.READS_AND_UPDATES)
                .declaredBy(FunctionCommands::declaredFlags)
                .runs(FunctionCommands::call));
        table.add(define(CommandGroup.SCRIPTING, "fcall_ro", -3, "7.0.0", "Calls a read-only function.")
                .arguments("function numkeys:integer [key...] [arg...]")
                .flags(READONLY, NOSCRIPT, STALE, SKIP_MONITOR, NO_MANDATORY_KEYS, RUNS_SCRIPT)
                .countedKeys(KEY_COUNT, KeyUse.READS)
                .declaredBy(FunctionCommands::declaredFlags)
                .runs(FunctionCommands::call));
        table.add(define(CommandGroup.SCRIPTING, "function", -2, "7.0.0", "Manages function libraries.")
                .sub(
                        named("load", -3, "7.0.0", "Adds a library.")
                                .arguments("[REPLACE] function-code")
                                .help(
                                        "[REPLACE] <FUNCTION CODE>",
                                        "Add a library of functions. Its text begins with a line such as:"
                                                + " #!lua name=mylib")
                                .complexity("O(1)")
                                .hints("request_policy:all_shards", "response_policy:all_succeeded")
                                .flags(WRITE, DENYOOM, NOSCRIPT),
                        FunctionCommands::load)
                .sub(
                        named("delete", 3, "7.0.0", "Deletes a library.")
                                .arguments("library-name")
                                .help("<LIBRARY NAME>", "Delete a library with its functions.")
                                .complexity("O(1)")
                                .hints("request_policy:all_shards", "response_policy:all_succeeded")
                                .flags(WRITE, NOSCRIPT, FREES_MEMORY),
                        FunctionCommands::delete)
                .sub(
                        named(
                                        "list",
                                        -2,
                                        "7.0.0",
                                        "Lists the libraries and their functions, optionally with source code.")
                                .arguments("[LIBRARYNAME=library-name-pattern] [WITHCODE]")
                                .help("[LIBRARYNAME PATTERN] [WITHCODE]")
                                .complexity("O(N)")
                                .hints("nondeterministic_output_order")
                                .flags(NOSCRIPT),
                        FunctionList::reply)
                .sub(
                        named(
                                        "stats",
                                        2,
                                        "7.0.0",
                                        "Reports the running function and the number of libraries and functions.")
                                .help("")
                                .complexity("O(1)")
                                .hints(
                                        "nondeterministic_output",
                                        "request_policy:all_shards",
                                        "response_policy:special")
                                .flags(NOSCRIPT, ALLOW_BUSY),
                        FunctionList::stats)
                .sub(
                        named("kill", 2, "7.0.0", "Aborts the running function, unless it has written data.")
                                .help("")
                                .complexity("O(1)")
                                .hints("request_policy:all_shards", "response_policy:one_succeeded")
                                .flags(NOSCRIPT, ALLOW_BUSY),
                        in -> {
                            in.node().scripts().kill(true);
                            in.reply().ok();
                        })
                .sub(
                        named("flush", -2, "7.0.0", "Deletes all libraries.")
                                .arguments("[flush-type(ASYNC|SYNC)]")
                                .help("[ASYNC|SYNC]", "Delete all libraries. ASYNC and SYNC behave the same.")
                                .complexity("O(N)")
                                .hints("request_policy:all_shards", "response_policy:all_succeeded")
                                .flags(WRITE, NOSCRIPT, FREES_MEMORY),
                        FunctionCommands::flush)
                .sub(
                        named("dump", 2, "7.0.0", "Serializes all libraries for FUNCTION RESTORE.")
                                .help("")
                                .complexity("O(N)")
                                .flags(NOSCRIPT),
                        FunctionCommands::dump)
                .sub(
                        named("restore", -3, "7.0.0", "Loads libraries from a FUNCTION DUMP payload.")
                                .arguments("serialized-value [policy(FLUSH|APPEND|REPLACE)]")
                                .help("<PAYLOAD> [FLUSH|APPEND|REPLACE]", """
                                Load the libraries of a FUNCTION DUMP payload. APPEND (the default) fails if a
                                library exists, REPLACE overwrites it, and FLUSH drops all existing libraries.
                                """)
                                .complexity("O(N)")
                                .hints("request_policy:all_shards", "response_policy:all_succeeded")
                                .flags(WRITE, DENYOOM, NOSCRIPT),
                        in -> {
                            restore(in);
                            in.changed();
                            in.reply().ok();
                        })
                .sub(HelpText.since("7.0.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    // ---- Calling a function: FCALL and FCALL_RO

    private static @Nullable Set<ScriptFlag> declaredFlags(ServerContext node, Request request) {
        LibraryFunction function = node.functions().libraries().function(request.text(NAME));
        return function == null ? null : function.flags();
    }

    private static void call(Invocation in) {
        LibraryFunction function = in.node().functions().libraries().function(in.text(NAME));
        if (function == null) {
            throw new ErrorReply("ERR Function not found");
        }
        if (!in.request().isLong(KEY_COUNT)) {
            throw new ErrorReply("ERR Bad number of keys provided");
        }
        ScriptCommands.requireKeyCount(in);
        ScriptCommands.run(in, function);
    }

    // ---- Changing libraries: FUNCTION LOAD, DELETE and FLUSH

    private static void load(Invocation in) {
        int last = in.count() - 1;
        for (int i = 2; i < last; i++) {
            if (!in.is(i, "replace")) {
                throw new ErrorReply("ERR Unknown option given: " + in.text(i));
            }
        }
        FunctionControl functions = in.node().functions();
        requireReloadable(in);
        in.reply().reserve(2L * in.request().length(last)); // the reply is the library's name, shorter than its code
        try {
            String name = functions.load(in.bytes(last), last > 2, in.client().isUpstream());
            in.changed();
            in.reply().bulk(name);
        } catch (ScriptFailure refused) {
            throw in.node().scripts().errorOf(refused);
        }
    }

    private static void delete(Invocation in) {
        if (!in.node().functions().libraries().remove(in.text(2))) {
            throw new ErrorReply("ERR Library not found");
        }
        in.changed();
        in.reply().ok();
    }

    private static void flush(Invocation in) {
        if (in.count() > 3) {
            throw ErrorReply.subcommandSyntax(in.text(1), "FUNCTION");
        }
        if (in.count() == 3 && !in.is(2, "sync") && !in.is(2, "async")) {
            throw new ErrorReply("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        in.node().functions().libraries().clear();
        in.changed();
        in.reply().ok();
    }

    // ---- Serializing libraries: FUNCTION DUMP and RESTORE

    private static void dump(Invocation in) {
        List<byte[]> sources = in.node().functions().libraries().all().stream()
                .map(library -> library.source().bytes())
                .toList();
        boolean packsStrings = in.node().settings().isOn(Directives.RDB_COMPRESSION);
        in.reply().bulk(LibrariesPayload.write(sources, packsStrings));
    }

    private static void restore(Invocation in) {
        if (in.count() > 4) {
            throw ErrorReply.subcommandSyntax(in.text(1), "FUNCTION");
        }
        String policy = in.count() == 4 ? Ascii.lowerCase(in.text(3)) : "append";
        if (!List.of("append", "replace", "flush").contains(policy)) {
            throw new ErrorReply("ERR Wrong restore policy given, value should be either FLUSH, APPEND or REPLACE.");
        }
        byte[] payload = in.bytes(2);
        boolean hasValidFooter = in.client().isUpstream()
                ? LibrariesPayload.isValidForAnyVersion(payload)
                : LibrariesPayload.isValid(payload);
        if (!hasValidFooter) {
            throw new ErrorReply("ERR DUMP payload version or checksum are wrong");
        }
        if (!LibrariesPayload.isOfLibraries(payload)) {
            throw new ErrorReply("ERR given type is not a function");
        }
        FunctionControl functions = in.node().functions();
        try {
            // In a replica set, a client's FUNCTION RESTORE gets the short timeout of FUNCTION LOAD. Replicas and
            // restarts use a longer one. The margin keeps a library accepted here from timing out there.
            boolean isUrgent = in.node().membership().isMember() && !in.client().isUpstream();
            requireReloadable(in);
            FunctionLibraries restored = functions.restored(payload, isUrgent);
            if (policy.equals("flush")) {
                functions.adopt(restored);
            } else {
                functions.libraries().add(restored.all(), policy.equals("replace"));
            }
        } catch (RdbFormatException _) {
            throw new ErrorReply("ERR failed loading the given functions payload");
        } catch (ScriptFailure refused) {
            throw in.node().scripts().errorOf(refused);
        }
    }

    /// Libraries may grow only while a second copy of them fits, because a full sync loads that beside the first.
    private static void requireReloadable(Invocation in) {
        if (!in.client().isUpstream()) {
            new HeapBudget(in).take(in.node().functions().libraries().heapBytes());
        }
    }
}
