package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.acl.Channels;
import io.redisreplicaset.datanode.command.Command.Declaration;
import io.redisreplicaset.datanode.command.spec.CommandDocs;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Builds a [Command]. Its metadata is the single source for engine checks, ACL rules, COMMAND and HELP.
public final class CommandBuilder {
    private record Subcommand(CommandBuilder builder, CommandHandler handler) {}

    private final CommandGroup group;
    private final String name;
    private final int arity;
    private int flags;
    private final List<KeySpec> keys = new ArrayList<>();
    private @Nullable Function<Request, KeyUse> keyUseByOptions;
    private int elementAt;
    private IntPredicate offHeapAt = _ -> false;
    private boolean copiesArguments = true;
    private Channels channels = Channels.NONE;
    private @Nullable Set<Category> categories;
    private @Nullable Declaration declaration;
    private @Nullable BiPredicate<ServerContext, Request> replicates;
    private final List<Subcommand> subcommands = new ArrayList<>();

    private final String since;
    private final String summary;
    private String complexity = "";
    private String syntax = "";
    private List<String> hints = List.of();
    private String deprecatedSince = "";
    private String replacedBy = "";
    private boolean isInternal;
    private final List<CommandDocs.Usage> usages = new ArrayList<>();

    private CommandBuilder(CommandGroup group, String name, int arity, String since, String summary) {
        this.group = group;
        this.name = name;
        this.arity = arity;
        this.since = since;
        this.summary = summary;
    }

    /// Starts the definition of a top-level command; [#named] describes the parameters.
    public static CommandBuilder define(CommandGroup group, String name, int arity, String since, String summary) {
        return new CommandBuilder(group, name, arity, since, summary);
    }

    /// Starts the definition of a subcommand, which inherits its parent's group.
    ///
    /// @param name in lower case
    /// @param arity the argument count, including the command name; negative means "at least"
    /// @param since the first Redis release that has it
    /// @param summary one sentence
    public static CommandBuilder named(String name, int arity, String since, String summary) {
        return new CommandBuilder(CommandGroup.GENERIC, name, arity, since, summary);
    }

    /// Starts defining a command with the same name, docs and ACL categories as `other`. The flags are not copied.
    /// `other` must not take keys.
    public static CommandBuilder like(CommandSpec other) {
        CommandDocs manual = other.docs();
        CommandBuilder same = define(other.group(), other.name(), other.arity(), manual.since(), manual.summary());
        same.channels = other.channels();
        same.categories = other.categories();
        same.hints = manual.hints();
        return same.complexity(manual.complexity()).arguments(manual.syntax());
    }

    // ---- Declaring the command's flags, keys, channels and ACL categories

    public CommandBuilder flags(CommandFlag... all) {
        for (CommandFlag flag : all) {
            flags |= flag.bit();
        }
        return this;
    }

    /// Declares that the handler can read the argument at index `at` directly from [off-heap
    /// memory][Request#offHeap], so that a large value is not copied to the heap.
    public CommandBuilder largeValue(int at) {
        return largeValues(index -> index == at);
    }

    public CommandBuilder largeValues(IntPredicate at) {
        offHeapAt = at;
        return this;
    }

    /// Declares that the command makes no heap copy of its arguments, so that no memory is reserved for one.
    public CommandBuilder readsArgumentsInPlace() {
        copiesArguments = false;
        return this;
    }

    /// Declares that the command's first argument is a key.
    public CommandBuilder key(KeyUse use) {
        return key(1, use);
    }

    public CommandBuilder key(int at, KeyUse use) {
        return keys(at, at, use);
    }

    /// Declares the arguments from `first` to `last` as keys.
    ///
    /// @param last the index of the last key; negative counts from the end
    public CommandBuilder keys(int first, int last, KeyUse use) {
        return keys(new KeySpec.Range(first, last, 1, use));
    }

    /// Declares keys that follow a `numkeys` argument at `countAt`.
    public CommandBuilder countedKeys(int countAt, KeyUse use) {
        return keys(new KeySpec.Counted(countAt, use));
    }

    public CommandBuilder keys(KeySpec spec) {
        keys.add(spec);
        return spec instanceof KeySpec.Range ? this : flags(CommandFlag.MOVABLEKEYS);
    }

    /// Declares that the request's options decide whether a key is read or written. For example, SET with GET also
    /// reads its key. The key spec must list the broadest possible access.
    public CommandBuilder keyUseBy(Function<Request, KeyUse> options) {
        keyUseByOptions = options;
        return this;
    }

    /// Declares which argument names a hash field or set member, such as the field of HGET. For pipelined requests,
    /// the server prefetches that element into the CPU cache. The command must have exactly one key.
    ///
    /// @param at the argument's index; negative counts from the end
    public CommandBuilder prefetchesElement(int at) {
        boolean hasOneKeyFirst =
                keys.size() == 1 && keys.getFirst() instanceof KeySpec.Range key && key.first() == 1 && key.last() == 1;
        if (!hasOneKeyFirst || Math.abs(at) >= Math.abs(arity)) {
            throw new IllegalArgumentException(name + " has no argument " + at + " after a single key");
        }
        elementAt = at;
        return this;
    }

    public CommandBuilder channels(Channels named) {
        channels = named;
        return this;
    }

    /// Overrides the group's ACL categories. Categories implied by flags need not be listed.
    public CommandBuilder categories(Category... all) {
        categories = Set.of(all);
        return this;
    }

    /// Declares that the command's flags depend on the script or function that it runs. For example, EVAL of a
    /// `no-writes` script counts as read-only.
    public CommandBuilder declaredBy(Declaration declaration) {
        this.declaration = declaration;
        return this;
    }

    /// Declares that this command is replicated only for some requests. A request that satisfies `condition` gets
    /// the flag [CommandFlag#MAY_REPLICATE].
    public CommandBuilder replicatesWhen(BiPredicate<ServerContext, Request> condition) {
        replicates = condition;
        return this;
    }

    // ---- Documenting the command for COMMAND and HELP

    /// Sets the argument syntax for COMMAND DOCS.
    ///
    /// @param syntax for example `key [member...]`; the class `Argument` describes the notation
    public CommandBuilder arguments(String syntax) {
        this.syntax = syntax;
        return this;
    }

    public CommandBuilder complexity(String order) {
        complexity = order;
        return this;
    }

    /// Sets command tips for clients and proxies: https://redis.io/docs/latest/develop/reference/command-tips/
    public CommandBuilder hints(String... all) {
        hints = List.of(all);
        return this;
    }

    public CommandBuilder deprecated(String release, String replacement) {
        deprecatedSince = release;
        replacedBy = replacement;
        return this;
    }

    /// Marks the command as meant for servers and tests, not for applications.
    public CommandBuilder internal() {
        isInternal = true;
        return this;
    }

    /// Adds a HELP entry that uses the command's summary.
    ///
    /// @param arguments the syntax that HELP shows after the name
    public CommandBuilder help(String arguments) {
        return help(arguments, summary);
    }

    /// Adds a HELP entry with custom text. Each call adds another entry.
    public CommandBuilder help(String arguments, String text) {
        usages.add(new CommandDocs.Usage(arguments, text));
        return this;
    }

    // ---- Adding subcommands, and building the command

    /// HELP lists subcommands in the order of these calls.
    public CommandBuilder sub(CommandBuilder subcommand, CommandHandler handler) {
        subcommands.add(new Subcommand(subcommand, handler));
        return this;
    }

    /// Builds the command with this handler.
    public Command runs(CommandHandler handler) {
        return build(name, group, handler);
    }

    /// Builds a container command, which has subcommands but no handler of its own.
    public Command container() {
        return build(name, group, null);
    }

    private Command build(String fullName, CommandGroup commandGroup, @Nullable CommandHandler handler) {
        // A command that only holds subcommands gets no default ACL category. If XINFO were in `@stream`, for example,
        // a rule for `@stream` would apply to every XINFO subcommand, whatever its own categories.
        Set<Category> usual = handler == null ? Set.of() : commandGroup.categories();
        CommandSpec spec = new CommandSpec(
                fullName,
                arity,
                flags,
                keys,
                elementAt,
                new CommandSpec.Details(
                        commandGroup,
                        categories == null ? usual : categories,
                        channels,
                        offHeapAt,
                        copiesArguments,
                        keyUseByOptions,
                        new CommandDocs(
                                since,
                                summary,
                                complexity,
                                syntax,
                                hints,
                                deprecatedSince,
                                replacedBy,
                                isInternal,
                                usages)));
        Command command = new Command(spec, handler, declaration, replicates);
        for (Subcommand sub : subcommands) {
            String word = sub.builder().name;
            command.addSubcommand(word, sub.builder().build(name + "|" + word, group, sub.handler()));
        }
        return command;
    }
}
