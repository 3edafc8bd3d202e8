package io.redisreplicaset.datanode.command.family.scripts;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.MAY_REPLICATE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_MANDATORY_KEYS;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.RUNS_SCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.SKIP_MONITOR;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STREAM_FRAMING;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.Script;
import io.redisreplicaset.datanode.script.ScriptCache;
import io.redisreplicaset.datanode.script.ScriptCode;
import io.redisreplicaset.datanode.script.ScriptEngine;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.script.ScriptSources.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// EVAL, EVALSHA, their read-only variants, and SCRIPT.
public final class ScriptCommands {
    private static final int FIRST_KEY = 3;
    private static final int KEY_COUNT = 2;
    private static final int DIGEST_CHARS = 40;
    private static final String UNKNOWN_SCRIPT = "NOSCRIPT No matching script. Please use EVAL.";

    private ScriptCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.SCRIPTING, "eval", -3, "2.6.0", "Runs a script.")
                .arguments("script numkeys:integer [key...] [arg...]")
                .flags(NOSCRIPT, STALE, SKIP_MONITOR, MAY_REPLICATE, NO_MANDATORY_KEYS, RUNS_SCRIPT)
                .countedKeys(KEY_COUNT, KeyUse.READS_AND_UPDATES)
                .declaredBy((_, request) -> flagsFromSource(request))
                .runs(ScriptCommands::evaluate));
        table.add(
                define(CommandGroup.SCRIPTING, "evalsha", -3, "2.6.0", "Runs a cached script, given its SHA-1 digest.")
                        .arguments("sha1 numkeys:integer [key...] [arg...]")
                        .flags(NOSCRIPT, STALE, SKIP_MONITOR, MAY_REPLICATE, NO_MANDATORY_KEYS, RUNS_SCRIPT)
                        .countedKeys(KEY_COUNT, KeyUse.READS_AND_UPDATES)
                        .declaredBy(ScriptCommands::flagsFromDigest)
                        .runs(in -> run(in, known(in))));
        table.add(define(CommandGroup.SCRIPTING, "eval_ro", -3, "7.0.0", "Runs a read-only script.")
                .arguments("script numkeys:integer [key...] [arg...]")
                .flags(READONLY, NOSCRIPT, STALE, SKIP_MONITOR, NO_MANDATORY_KEYS, RUNS_SCRIPT)
                .countedKeys(KEY_COUNT, KeyUse.READS)
                .declaredBy((_, request) -> flagsFromSource(request))
                .runs(ScriptCommands::evaluate));
        table.add(define(
                        CommandGroup.SCRIPTING,
                        "evalsha_ro",
                        -3,
                        "7.0.0",
                        "Runs a cached read-only script, given its SHA-1 digest.")
                .arguments("sha1 numkeys:integer [key...] [arg...]")
                .flags(READONLY, NOSCRIPT, STALE, SKIP_MONITOR, NO_MANDATORY_KEYS, RUNS_SCRIPT)
                .countedKeys(KEY_COUNT, KeyUse.READS)
                .declaredBy(ScriptCommands::flagsFromDigest)
                .runs(in -> run(in, known(in))));
        table.add(define(CommandGroup.SCRIPTING, "script", -2, "2.6.0", "Manages the script cache and running scripts.")
                .sub(
                        named("debug", 3, "3.2.0", "Accepts only NO: this server has no script debugger.")
                                .arguments("mode(YES|SYNC|NO)")
                                .help("(YES|SYNC|NO)", "Set the debug mode for subsequent scripts executed.")
                                .complexity("O(1)")
                                .flags(NOSCRIPT),
                        ScriptCommands::debug)
                .sub(
                        named("exists", -3, "2.6.0", "Checks which of the given digests are in the script cache.")
                                .arguments("sha1...")
                                .help(
                                        "<sha1> [<sha1> ...]",
                                        "Return information about the existence of the scripts in the script cache.")
                                .complexity("O(N)")
                                .hints("request_policy:all_shards", "response_policy:agg_logical_and")
                                .flags(NOSCRIPT),
                        ScriptCommands::exists)
                .sub(
                        named("flush", -2, "2.6.0", "Empties the script cache.")
                                .arguments("[flush-type(ASYNC|SYNC)@6.2.0]")
                                .help("[ASYNC|SYNC]", """
                                Flush the Lua scripts cache. Very dangerous on replicas.
                                When called without the optional mode argument, the behavior is determined by the
                                lazyfree-lazy-user-flush configuration directive. Valid modes are:
                                * ASYNC: Asynchronously flush the scripts cache.
                                * SYNC: Synchronously flush the scripts cache.
                                """)
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(NOSCRIPT, STREAM_FRAMING)
                                .replicatesWhen((node, _) -> node.runtimeState().replicatesChanges()),
                        ScriptCommands::flush)
                .sub(
                        named("kill", 2, "2.6.0", "Aborts the running script, unless it has written data.")
                                .help("", "Kill the currently executing Lua script.")
                                .complexity("O(1)")
                                .hints("request_policy:all_shards", "response_policy:one_succeeded")
                                .flags(NOSCRIPT, ALLOW_BUSY),
                        in -> {
                            in.node().scripts().kill(false);
                            in.reply().ok();
                        })
                .sub(
                        named("load", 3, "2.6.0", "Caches a script and returns its SHA-1 digest.")
                                .arguments("script")
                                .help("<script>", "Load a script into the scripts cache without executing it.")
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                // STREAM_FRAMING lets a replica accept this command from its master. Redis before 7.0
                                // replicates SCRIPT LOAD and SCRIPT FLUSH.
                                .flags(NOSCRIPT, STALE, STREAM_FRAMING)
                                .replicatesWhen((node, _) -> node.runtimeState().replicatesChanges()),
                        ScriptCommands::load)
                .sub(
                        named("show", 3, "8.0.0", "Returns the source of a cached script.")
                                .arguments("sha1")
                                .help("<sha1>")
                                .complexity("O(1)")
                                .flags(NOSCRIPT, STALE),
                        ScriptCommands::show)
                .sub(HelpText.since("5.0.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static @Nullable Set<ScriptFlag> flagsFromSource(Request request) {
        boolean hasShebang = request.length(1) > 0 && request.buffer()[request.offset(1)] == '#';
        return hasShebang ? ScriptEngine.declared(request.bytes(1)) : null;
    }

    private static @Nullable Set<ScriptFlag> flagsFromDigest(ServerContext node, Request request) {
        Script script = node.scripts().cache().find(request.text(1));
        if (script != null) {
            return script.isDeclared() ? script.flags() : null;
        }
        byte[] source = sourceOf(node, request.text(1));
        return source == null ? null : ScriptEngine.declared(source);
    }

    // ---- Running a script: EVAL and EVALSHA

    private static void evaluate(Invocation in) {
        byte[] source = in.bytes(1);
        Script script = compiled(in, source);
        try {
            run(in, script);
        } finally {
            // Replicate the script's source only after the script has run. Anything queued for replicas earlier would
            // make it look as if the script had written data.
            in.node().runtimeState().scriptEvaluated(in, script.digest(), source);
        }
    }

    private static Script compiled(Invocation in, byte[] source) {
        ScriptCache cache = in.node().scripts().cache();
        requireKeyCount(in);
        Script known = cache.find(ScriptEngine.digest(source));
        if (known != null) {
            return known;
        }
        Script script = in.node().scripts().read(source);
        cache.add(script, false);
        return script;
    }

    private static Script known(Invocation in) {
        if (in.request().length(1) != DIGEST_CHARS) {
            throw new ErrorReply(UNKNOWN_SCRIPT);
        }
        requireKeyCount(in);
        Script script = in.node().scripts().cache().find(in.text(1));
        if (script != null) {
            return script;
        }
        byte[] source = sourceOf(in.node(), in.text(1));
        if (source == null) {
            throw new ErrorReply(UNKNOWN_SCRIPT);
        }
        Source replicated = in.node().runtimeState().script(in.text(1));
        Script compiled = in.node().scripts().read(source);
        in.node().scripts().cache().add(compiled, replicated != null && replicated.isLoaded());
        return compiled;
    }

    static void requireKeyCount(Invocation in) {
        long count = in.longArgument(KEY_COUNT);
        if (count > in.count() - FIRST_KEY) {
            throw new ErrorReply("ERR Number of keys can't be greater than number of args");
        }
        if (count < 0) {
            throw new ErrorReply("ERR Number of keys can't be negative");
        }
    }

    /// Runs a script or function with the request's keys and arguments. `numkeys` must already be validated.
    static void run(Invocation in, ScriptCode code) {
        int firstArgument = FIRST_KEY + (int) in.longArgument(KEY_COUNT);
        List<byte[]> arguments = new ArrayList<>(in.count() - firstArgument);
        for (int i = firstArgument; i < in.count(); i++) {
            arguments.add(in.request().array(i));
        }
        in.node().scripts().run(in, code, in.bytes(FIRST_KEY, firstArgument), arguments);
    }

    // ---- Handling the SCRIPT subcommands

    private static void load(Invocation in) {
        byte[] source = in.bytes(2);
        Script script = in.node().scripts().read(source);
        ScriptCache cache = in.node().scripts().cache();
        if (!cache.isLoaded(script.digest()) && !in.client().isUpstream()) {
            new HeapBudget(in).takeRetained(source.length, cache.loadedBytes());
        }
        cache.add(script, true);
        in.node().runtimeState().scriptLoaded(in, script.digest(), source);
        in.reply().bulk(script.digest());
    }

    private static void exists(Invocation in) {
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            in.reply().integer(sourceOf(in.node(), in.text(i)) == null ? 0 : 1);
        }
    }

    private static void show(Invocation in) {
        byte[] source = sourceOf(in.node(), in.text(2));
        if (source == null) {
            throw new ErrorReply("NOSCRIPT No matching script.");
        }
        in.reply().bulk(source);
    }

    /// The source of a cached or replicated script; null if the digest is unknown.
    private static byte @Nullable [] sourceOf(ServerContext node, String digest) {
        byte[] cached = node.scripts().cache().source(digest);
        if (cached != null) {
            return cached;
        }
        Source replicated = node.runtimeState().script(digest);
        return replicated == null ? null : replicated.text();
    }

    private static void flush(Invocation in) {
        if (in.count() > 3 || (in.count() == 3 && !in.is(2, "sync") && !in.is(2, "async"))) {
            throw new ErrorReply("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        in.node().scripts().cache().clear();
        in.node().runtimeState().scriptsFlushed(in);
        in.reply().ok();
    }

    /// SCRIPT DEBUG accepts only NO, because a debugger would block the whole server.
    private static void debug(Invocation in) {
        if (in.is(2, "no")) {
            in.reply().ok();
        } else if (in.is(2, "yes") || in.is(2, "sync")) {
            throw new ErrorReply("ERR this server has no debugger for scripts");
        } else {
            throw new ErrorReply("ERR Use SCRIPT DEBUG YES/SYNC/NO");
        }
    }
}
