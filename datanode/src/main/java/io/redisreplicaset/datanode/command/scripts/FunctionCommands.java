package io.redisreplicaset.datanode.command.scripts;

import static io.redisreplicaset.datanode.command.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.CommandFlag.MAY_REPLICATE;
import static io.redisreplicaset.datanode.command.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.CommandFlag.WRITE;
import static io.redisreplicaset.datanode.command.CommandSpec.named;
import static io.redisreplicaset.datanode.command.scripts.ScriptCommands.runs;

import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.FunctionControl;
import io.redisreplicaset.datanode.command.HelpText;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.Node;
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

/// FCALL, and FUNCTION.
public final class FunctionCommands {
    private static final int NAME = 1;
    private static final int KEY_COUNT = 2;

    private static final String HELP = """
            LOAD [REPLACE] <FUNCTION CODE>
                Add a library of functions. Its text begins with a line such as: #!lua name=mylib
            DELETE <LIBRARY NAME>
                Delete a library with its functions.
            LIST [LIBRARYNAME PATTERN] [WITHCODE]
                The libraries and their functions, and on request the text of each library.
            STATS
                Which function runs, and how many libraries and functions there are.
            KILL
                End the function that runs, unless it has changed something.
            FLUSH [ASYNC|SYNC]
                Delete all libraries. Both words mean the same here.
            DUMP
                All libraries as one value.
            RESTORE <PAYLOAD> [FLUSH|APPEND|REPLACE]
                Add the libraries of such a value. Where one is there already, that is an error; with REPLACE the old
                one makes way, and with FLUSH all old ones do.
            """;

    private FunctionCommands() {}

    public static void register(CommandTable table) {
        table.add(runs("fcall", "7.0.0", "Calls a function.")
                .flags(MAY_REPLICATE)
                .declaredBy(FunctionCommands::said)
                .runs(FunctionCommands::call));
        table.add(runs("fcall_ro", "7.0.0", "Calls a function that changes nothing.")
                .flags(READONLY)
                .declaredBy(FunctionCommands::said)
                .runs(FunctionCommands::call));
        table.add(named("function", -2)
                .docs("scripting", "7.0.0", "Keeps libraries of functions.")
                .sub(sub("delete", 3, "Deletes a library.").flags(WRITE, FREES_MEMORY), FunctionCommands::delete)
                .sub(sub("dump", 2, "Gives all libraries as one value."), FunctionCommands::dump)
                .sub(sub("flush", -2, "Deletes all libraries.").flags(WRITE, FREES_MEMORY), FunctionCommands::flush)
                .sub(
                        named("help", 2)
                                .docs("scripting", "7.0.0", "Tells about the subcommands.")
                                .flags(LOADING, STALE),
                        in -> HelpText.reply(in, HELP))
                .sub(sub("kill", 2, "Ends the function that runs.").flags(ALLOW_BUSY), in -> {
                    in.node().scripts().kill(true);
                    in.reply().ok();
                })
                .sub(sub("list", -2, "Tells of libraries and their functions."), FunctionList::reply)
                .sub(sub("load", -3, "Adds a library.").flags(WRITE, DENYOOM), FunctionCommands::load)
                .sub(sub("restore", -3, "Adds libraries that DUMP has given.").flags(WRITE, DENYOOM), in -> {
                    restore(in);
                    in.changed();
                    in.reply().ok();
                })
                .sub(
                        sub("stats", 2, "Tells which function runs, and how many there are.")
                                .flags(ALLOW_BUSY),
                        FunctionList::stats)
                .container());
    }

    private static CommandSpec.Builder sub(String name, int arity, String summary) {
        return named(name, arity).flags(NOSCRIPT).docs("scripting", "7.0.0", summary);
    }

    // ------------------------------------------------------------------ calling

    private static @Nullable Set<ScriptFlag> said(Node node, Request request) {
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

    // ------------------------------------------------------------------ changing libraries

    private static void load(Invocation in) {
        int last = in.count() - 1;
        for (int i = 2; i < last; i++) {
            if (!in.is(i, "replace")) {
                throw new ErrorReply("ERR Unknown option given: " + in.text(i));
            }
        }
        FunctionControl functions = in.node().functions();
        in.reply().reserve(2L * in.request().length(last)); // the name is a part of the source
        try {
            String name = functions.load(in.bytes(last), last > 2, in.client().isUpstream());
            in.changed();
            in.reply().bulk(name);
        } catch (ScriptFailure refused) {
            throw new ErrorReply(refused.text());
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

    // ------------------------------------------------------------------ DUMP and RESTORE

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
        if (!LibrariesPayload.isWhole(payload)) {
            throw new ErrorReply("ERR DUMP payload version or checksum are wrong");
        }
        if (!LibrariesPayload.isOfLibraries(payload)) {
            throw new ErrorReply("ERR given type is not a function");
        }
        FunctionControl functions = in.node().functions();
        try {
            FunctionLibraries restored = functions.restored(payload);
            if (policy.equals("flush")) {
                functions.adopt(restored);
            } else {
                functions.libraries().add(restored.all(), policy.equals("replace"));
            }
        } catch (RdbFormatException _) {
            throw new ErrorReply("ERR failed loading the given functions payload");
        } catch (ScriptFailure refused) {
            throw new ErrorReply(refused.text());
        }
    }
}
