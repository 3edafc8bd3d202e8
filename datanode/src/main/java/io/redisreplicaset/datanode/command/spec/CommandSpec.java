package io.redisreplicaset.datanode.command.spec;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.acl.Channels;
import io.redisreplicaset.datanode.command.stats.CommandStats;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.ExtendedType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A command's metadata and statistics, used by engine checks, ACL rules, COMMAND and HELP.
public final class CommandSpec {
    private final String name;
    private final int arity;
    private int flags;
    private final List<KeySpec> keys;
    private final int elementAt;
    private final Details details;
    private final Map<String, CommandSpec> subcommands = new LinkedHashMap<>();
    private final CommandStats stats;
    private final Map<Integer, CommandSpec> declared = new HashMap<>();
    private @Nullable ExtendedType extendedType;

    /// Command metadata that is rarely needed to run a request, such as documentation and ACL categories.
    ///
    /// @param categories the declared ACL categories. Others, such as `@write`, are derived from the command's
    ///     flags
    public record Details(
            CommandGroup group,
            Set<Category> categories,
            Channels channels,
            IntPredicate offHeapAt,
            boolean copiesArguments,
            @Nullable Function<Request, KeyUse> keyUseByOptions,
            CommandDocs docs) {}

    /// The "first key", "last key" and "step" fields of COMMAND INFO, which predate key specs. All are 0 if the
    /// command has no key at a fixed position.
    public record FixedKeys(int first, int last, int step) {}

    public CommandSpec(String name, int arity, int flags, List<KeySpec> keys, int elementAt, Details details) {
        this.name = name;
        this.arity = arity;
        this.flags = flags;
        this.keys = List.copyOf(keys);
        this.elementAt = elementAt;
        this.details = details;
        this.stats = new CommandStats();
    }

    /// Copies a command with different flags.
    private CommandSpec(CommandSpec other, int flags) {
        this.name = other.name;
        this.arity = other.arity;
        this.flags = flags;
        this.keys = other.keys;
        this.elementAt = other.elementAt;
        this.details = other.details;
        this.stats = other.stats;
        this.extendedType = other.extendedType;
    }

    /// Returns a copy of this command's metadata with the flag [CommandFlag#MAY_REPLICATE] added.
    public CommandSpec replicating() {
        return withFlags(flags | CommandFlag.MAY_REPLICATE.bit());
    }

    /// Returns this command's metadata, adjusted for the flags that its script declares. A `no-writes` script makes
    /// the command read-only, so it can run while writes are paused. Any other script makes it a write.
    public CommandSpec withScriptFlags(Set<ScriptFlag> scriptFlags) {
        return withFlags(flagsOf(scriptFlags));
    }

    /// Whether the command reads keys, writes keys, or may be replicated like PUBLISH.
    public boolean isData() {
        return has(CommandFlag.WRITE) || has(CommandFlag.READONLY) || has(CommandFlag.MAY_REPLICATE);
    }

    private CommandSpec withFlags(int newFlags) {
        return declared.computeIfAbsent(newFlags, bits -> new CommandSpec(this, bits));
    }

    private int flagsOf(Set<ScriptFlag> scriptFlags) {
        int effective = flags & ~(CommandFlag.MAY_REPLICATE.bit() | CommandFlag.STALE.bit());
        if (scriptFlags.contains(ScriptFlag.ALLOW_STALE)) {
            effective |= CommandFlag.STALE.bit();
        }
        if (scriptFlags.contains(ScriptFlag.NO_WRITES)) {
            return effective | CommandFlag.READONLY.bit();
        }
        if (!scriptFlags.contains(ScriptFlag.ALLOW_OOM)) {
            effective |= CommandFlag.DENYOOM.bit();
        }
        // Here FREES_MEMORY means "needs no memory". Starting a script adds no data; only the commands that it calls
        // do.
        return effective | CommandFlag.WRITE.bit() | CommandFlag.FREES_MEMORY.bit();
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

    /// The index of the argument that names a hash field or set member, such as the field of HGET; 0 if there is
    /// none. The request's argument count must already be validated.
    public int elementAt(Request request) {
        return elementAt < 0 ? request.count() + elementAt : elementAt;
    }

    /// Whether this command can use all of the request's large off-heap arguments without copying them to the Java
    /// heap.
    public boolean acceptsOffHeap(Request request) {
        return IntStream.range(0, request.count())
                .filter(i -> request.offHeap(i) != null)
                .allMatch(details.offHeapAt());
    }

    public boolean acceptsOffHeapAt(int index) {
        return details.offHeapAt().test(index);
    }

    /// Whether the command may hold a heap copy of all its arguments.
    public boolean copiesArguments() {
        return details.copiesArguments();
    }

    public int flagBits() {
        return flags;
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

    /// The key specs; empty for a command without keys.
    public List<KeySpec> keys() {
        return keys;
    }

    /// Calls `found` with the argument index of each key in a request.
    public void findKeys(Request request, IntConsumer found) {
        for (int i = 0; i < keys.size(); i++) {
            keys.get(i).find(request, found);
        }
    }

    /// Calls `found` for each key in the request, with how the key is accessed and its argument index. Shard
    /// channel names are skipped, because they are not real keys.
    public void findKeyUses(Request request, ObjIntConsumer<KeyUse> found) {
        Function<Request, KeyUse> byOptions = details.keyUseByOptions();
        for (KeySpec spec : keys) {
            KeyUse use = byOptions == null ? spec.use() : byOptions.apply(request);
            if (use != KeyUse.NO_KEY) {
                spec.find(request, at -> found.accept(use, at));
            }
        }
    }

    /// Whether key access depends on the request's options.
    public boolean keyUseVaries() {
        return details.keyUseByOptions() != null;
    }

    /// Computes the "first key", "last key" and "step" fields of COMMAND INFO from the key specs. It takes the
    /// first fixed key range and merges adjacent ones into it. For example, RENAME gives 1, 2, 1.
    public FixedKeys fixedKeys() {
        FixedKeys all = new FixedKeys(0, 0, 0);
        for (KeySpec spec : keys) {
            KeySpec.Range range = spec.fixed();
            if (range != null && all.first() == 0) {
                all = new FixedKeys(range.first(), range.last(), range.step());
            } else if (range != null && range.first() == all.last() + 1) {
                all = new FixedKeys(all.first(), range.last(), all.step());
            }
        }
        return all;
    }

    public Channels channels() {
        return details.channels();
    }

    /// The command's ACL categories, in Redis's order. They are the declared categories plus those that follow from
    /// its flags, such as `@write` and `@fast`.
    public Set<Category> categories() {
        Set<Category> all = EnumSet.noneOf(Category.class);
        // A module's command is in neither unless it says so, so that an imported rule such as -@slow spares it.
        if (group() != CommandGroup.MODULE) {
            all.add(has(CommandFlag.FAST) ? Category.FAST : Category.SLOW);
        }
        all.addAll(details.categories());
        if (has(CommandFlag.WRITE)) {
            all.add(Category.WRITE);
        }
        // Keep read-only script commands out of @read, so that the ACL rule +@read does not grant EVAL_RO.
        if (has(CommandFlag.READONLY) && !all.contains(Category.SCRIPTING)) {
            all.add(Category.READ);
        }
        if (has(CommandFlag.ADMIN)) {
            all.add(Category.ADMIN);
            all.add(Category.DANGEROUS);
        }
        if (has(CommandFlag.PUBSUB)) {
            all.add(Category.PUBSUB);
        }
        // Unlike in Redis 7.4, WAIT and WAITAOF stay out of @blocking: existing users with -@blocking rely on them.
        if (has(CommandFlag.BLOCKING) && !keys.isEmpty()) {
            all.add(Category.BLOCKING);
        }
        return all;
    }

    public CommandGroup group() {
        return details.group();
    }

    /// The extended type that this command belongs to; null for a core command.
    public @Nullable ExtendedType extendedType() {
        return extendedType;
    }

    /// Called by the command table, when it adds the commands of a type.
    public void belongTo(ExtendedType type) {
        extendedType = type;
        if (has(CommandFlag.WRITE)) {
            flags |= CommandFlag.WRITES_EXTENDED_TYPE.bit();
        }
        subcommands.values().forEach(subcommand -> subcommand.belongTo(type));
    }

    public CommandDocs docs() {
        return details.docs();
    }

    public CommandStats stats() {
        return stats;
    }

    public boolean acceptsArity(int argumentCount) {
        return arity >= 0 ? argumentCount == arity : argumentCount >= -arity;
    }

    public Map<String, CommandSpec> subcommands() {
        return subcommands;
    }

    /// Looks up a subcommand by name, ignoring case; null if unknown.
    public @Nullable CommandSpec subcommand(String given) {
        return subcommands.get(Ascii.lowerCase(given));
    }
}
