package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// An entry of the command table: a command's metadata, its handler and its subcommands. Built by [CommandBuilder].
public final class Command {
    /// Looks up the flags declared by the script or function that a request runs.
    @FunctionalInterface
    public interface Declaration {
        /// Returns the flags (such as `no-writes`) of the script that the request runs; null if it declares none.
        @Nullable
        Set<ScriptFlag> of(ServerContext node, Request request);
    }

    private final CommandSpec spec;
    private final @Nullable CommandHandler handler;
    private final @Nullable Declaration declaration;
    private final @Nullable BiPredicate<ServerContext, Request> replicates;
    private final Map<String, Command> subcommands = new HashMap<>();

    /// This command's flags when it runs outside MULTI. They are cached to avoid an allocation per request.
    private final EffectiveFlags flagsOutsideMulti;

    Command(
            CommandSpec spec,
            @Nullable CommandHandler handler,
            @Nullable Declaration declaration,
            @Nullable BiPredicate<ServerContext, Request> replicates) {
        this.spec = spec;
        this.handler = handler;
        this.declaration = declaration;
        this.replicates = replicates;
        this.flagsOutsideMulti = new EffectiveFlags(spec, null);
    }

    public CommandSpec spec() {
        return spec;
    }

    /// Null for a container command such as CLIENT, which has only subcommands.
    public @Nullable CommandHandler handler() {
        return handler;
    }

    /// The metadata for one request. The flags of EVAL and FCALL, for example, depend on the script.
    public CommandSpec specFor(ServerContext node, Request request) {
        if (replicates != null && replicates.test(node, request)) {
            return spec.replicating();
        }
        Set<ScriptFlag> scriptFlags = declaration == null ? null : declaration.of(node, request);
        return scriptFlags == null ? spec : spec.withScriptFlags(scriptFlags);
    }

    /// Returns the command flags that apply to this request. `transaction` is the client's open MULTI, or null.
    public EffectiveFlags flagsFor(ServerContext node, Request request, @Nullable Transaction transaction) {
        return transaction == null && replicates == null && declaration == null
                ? flagsOutsideMulti
                : new EffectiveFlags(specFor(node, request), transaction);
    }

    public boolean hasSubcommands() {
        return !subcommands.isEmpty();
    }

    /// Looks up a subcommand by name, ignoring case; null if unknown.
    public @Nullable Command subcommand(String name) {
        return subcommands.get(Ascii.lowerCase(name));
    }

    void addSubcommand(String name, Command subcommand) {
        subcommands.put(name, subcommand);
        spec.subcommands().put(name, subcommand.spec);
    }

    public void removeSubcommands(Predicate<String> byName) {
        subcommands.keySet().removeIf(byName);
        spec.subcommands().keySet().removeIf(byName);
    }
}
