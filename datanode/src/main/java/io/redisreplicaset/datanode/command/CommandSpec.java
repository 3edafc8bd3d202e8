package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The facts of one command, and what it does. The source of the engine's checks and of COMMAND's answers.
public final class CommandSpec {
    private final String name;
    private final int arity;
    private final int flags;
    private final List<KeySpec> keys;
    private final String group;
    private final String since;
    private final String summary;
    private final @Nullable CommandHandler handler;
    private final Map<String, CommandSpec> subcommands = new LinkedHashMap<>();
    private final CommandStats stats;
    private final @Nullable Declaration declaration;
    private final Map<Integer, CommandSpec> declared = new HashMap<>();

    /// Made once: they are asked for with every request.
    private final EffectiveFlags alone = new EffectiveFlags(this, null);

    /// What a request says of itself, where the requests of a command differ as scripts do.
    @FunctionalInterface
    public interface Declaration {
        /// Null where it says nothing.
        @Nullable
        Set<ScriptFlag> of(Node node, Request request);
    }

    private CommandSpec(Builder builder, String name, @Nullable CommandHandler handler) {
        this.name = name;
        this.arity = builder.arity;
        this.flags = builder.flags;
        this.keys = List.copyOf(builder.keys);
        this.group = builder.group;
        this.since = builder.since;
        this.summary = builder.summary;
        this.handler = handler;
        this.stats = new CommandStats();
        this.declaration = builder.declaration;
    }

    /// The same command with other flags.
    private CommandSpec(CommandSpec other, int flags) {
        this.name = other.name;
        this.arity = other.arity;
        this.flags = flags;
        this.keys = other.keys;
        this.group = other.group;
        this.since = other.since;
        this.summary = other.summary;
        this.handler = other.handler;
        this.stats = other.stats;
        this.declaration = null;
    }

    /// The command as the engine's checks have to take this request of it. What a script says of itself counts, before
    /// it begins: one that changes nothing needs not wait with writes, and any other is one.
    public CommandSpec as(Node node, Request request) {
        Set<ScriptFlag> said = declaration == null ? null : declaration.of(node, request);
        return said == null ? this : declared.computeIfAbsent(flagsOf(said), bits -> new CommandSpec(this, bits));
    }

    private int flagsOf(Set<ScriptFlag> said) {
        int its = flags & ~(CommandFlag.MAY_REPLICATE.bit() | CommandFlag.STALE.bit());
        if (said.contains(ScriptFlag.ALLOW_STALE)) {
            its |= CommandFlag.STALE.bit();
        }
        if (said.contains(ScriptFlag.NO_WRITES)) {
            return its | CommandFlag.READONLY.bit();
        }
        if (!said.contains(ScriptFlag.ALLOW_OOM)) {
            its |= CommandFlag.DENYOOM.bit();
        }
        // The request itself adds nothing to the data.
        return its | CommandFlag.WRITE.bit() | CommandFlag.FREES_MEMORY.bit();
    }

    /// Begins a command.
    ///
    /// @param name in lower case
    /// @param arity arguments with the name; negative for "at least"
    public static Builder named(String name, int arity) {
        return new Builder(name, arity);
    }

    public String name() {
        return name;
    }

    public int arity() {
        return arity;
    }

    public boolean has(CommandFlag flag) {
        return (flags & flag.bit()) != 0;
    }

    int flagBits() {
        return flags;
    }

    /// What a request for it may do.
    ///
    /// @param transaction that of the client; null outside of one
    public EffectiveFlags within(@Nullable Transaction transaction) {
        return transaction == null ? alone : new EffectiveFlags(this, transaction);
    }

    public List<CommandFlag> flags() {
        List<CommandFlag> all = new ArrayList<>();
        for (CommandFlag flag : CommandFlag.values()) {
            if (has(flag)) {
                all.add(flag);
            }
        }
        return all;
    }

    /// Where its keys are; empty for a command without keys.
    public List<KeySpec> keys() {
        return keys;
    }

    /// Tells the position of each key in a request.
    public void findKeys(Request request, IntConsumer found) {
        for (int i = 0; i < keys.size(); i++) {
            keys.get(i).find(request, found);
        }
    }

    /// The keys that have fixed places, as clients have known them from the beginning; null where there are none.
    public KeySpec.@Nullable Range fixedKeys() {
        return keys.isEmpty() ? null : keys.getFirst().fixed();
    }

    public String group() {
        return group;
    }

    public String since() {
        return since;
    }

    public String summary() {
        return summary;
    }

    public CommandStats stats() {
        return stats;
    }

    public boolean takes(int argumentCount) {
        return arity >= 0 ? argumentCount == arity : argumentCount >= -arity;
    }

    /// What it does; null for a command that is only the name of its subcommands.
    public @Nullable CommandHandler handler() {
        return handler;
    }

    public Map<String, CommandSpec> subcommands() {
        return subcommands;
    }

    /// The subcommand of this name in any case; null if there is none.
    public @Nullable CommandSpec subcommand(String given) {
        return subcommands.get(Ascii.lowerCase(given));
    }

    /// Collects the facts.
    public static final class Builder {
        private final String name;
        private final int arity;
        private int flags;
        private final List<KeySpec> keys = new ArrayList<>();
        private String group = "generic";
        private String since = "1.0.0";
        private String summary = "";
        private final List<Builder> children = new ArrayList<>();
        private @Nullable CommandHandler childHandler;
        private @Nullable Declaration declaration;

        private Builder(String name, int arity) {
            this.name = name;
            this.arity = arity;
        }

        public Builder flags(CommandFlag... all) {
            for (CommandFlag flag : all) {
                flags |= flag.bit();
            }
            return this;
        }

        /// One key, the first argument.
        public Builder key() {
            return keys(1, 1, 1);
        }

        public Builder keys(int first, int last, int step) {
            keys.add(new KeySpec.Range(first, last, step));
            return this;
        }

        /// Keys behind an argument that says how many there are.
        public Builder countedKeys(int countAt) {
            return keys(new KeySpec.Counted(countAt));
        }

        /// Keys whose places depend on other arguments.
        public Builder keys(KeySpec spec) {
            keys.add(spec);
            return flags(CommandFlag.MOVABLEKEYS);
        }

        /// Group, first version and one sentence, for COMMAND DOCS.
        public Builder docs(String itsGroup, String itsSince, String itsSummary) {
            group = itsGroup;
            since = itsSince;
            summary = itsSummary;
            return this;
        }

        /// Its requests say themselves what they may do.
        public Builder declaredBy(Declaration itsDeclaration) {
            declaration = itsDeclaration;
            return this;
        }

        public Builder sub(Builder child, CommandHandler handler) {
            child.childHandler = handler;
            children.add(child);
            return this;
        }

        /// The finished command.
        public CommandSpec runs(CommandHandler handler) {
            return build(handler);
        }

        /// The finished command, which is only the name of its subcommands.
        public CommandSpec container() {
            return build(null);
        }

        private CommandSpec build(@Nullable CommandHandler handler) {
            CommandSpec spec = new CommandSpec(this, name, handler);
            for (Builder child : children) {
                child.group = group;
                spec.subcommands.put(child.name, new CommandSpec(child, name + "|" + child.name, child.childHandler));
            }
            return spec;
        }
    }
}
