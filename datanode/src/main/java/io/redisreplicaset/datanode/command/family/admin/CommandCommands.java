package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// COMMAND: reports the same command metadata that the server uses for execution.
final class CommandCommands {
    private record FoundKey(int at, KeyUse use) {}

    private CommandCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "command", -1, "2.8.13", "Returns the metadata of all commands.")
                .help("")
                .complexity("O(N)")
                .hints("nondeterministic_output_order")
                .flags(LOADING, STALE)
                .categories(Category.CONNECTION)
                .sub(
                        named("count", 2, "2.8.13", "Returns the number of commands.")
                                .help("")
                                .complexity("O(1)")
                                .flags(LOADING, STALE)
                                .categories(Category.CONNECTION),
                        in -> in.reply().integer(in.commands().all().size()))
                .sub(
                        named("list", -2, "7.0.0", "Lists command names, optionally filtered.")
                                .arguments(
                                        "[FILTERBY=filterby(MODULE=module-name|ACLCAT=category|PATTERN=pattern:pattern)]")
                                .help("", "Lists command names. FILTERBY MODULE, ACLCAT or PATTERN filters them.")
                                .complexity("O(N)")
                                .hints("nondeterministic_output_order")
                                .flags(LOADING, STALE)
                                .categories(Category.CONNECTION),
                        CommandCommands::list)
                .sub(
                        named("info", -2, "2.8.13", "Returns the metadata of the given commands, or of all.")
                                .arguments("[command-name...]")
                                .help("[<command-name> ...]")
                                .complexity("O(N)")
                                .hints("nondeterministic_output_order")
                                .flags(LOADING, STALE)
                                .categories(Category.CONNECTION),
                        CommandCommands::info)
                .sub(
                        named("docs", -2, "7.0.0", "Returns the documentation of the given commands, or of all.")
                                .arguments("[command-name...]")
                                .help("[<command-name> ...]")
                                .complexity("O(N)")
                                .hints("nondeterministic_output_order")
                                .flags(LOADING, STALE)
                                .categories(Category.CONNECTION),
                        CommandCommands::docs)
                .sub(
                        named("getkeys", -3, "2.8.13", "Returns the key arguments of a command.")
                                .arguments("command [arg...]")
                                .help("<full-command>")
                                .complexity("O(N)")
                                .flags(LOADING, STALE)
                                .categories(Category.CONNECTION),
                        in -> getKeys(in, false))
                .sub(
                        named(
                                        "getkeysandflags",
                                        -3,
                                        "7.0.0",
                                        "Returns the key arguments of a command, with their access flags.")
                                .arguments("command [arg...]")
                                .help("<full-command>")
                                .complexity("O(N)")
                                .flags(LOADING, STALE)
                                .categories(Category.CONNECTION),
                        in -> getKeys(in, true))
                .sub(HelpText.since("5.0.0").categories(Category.CONNECTION), HelpText.OF_SUBCOMMANDS)
                .runs(CommandCommands::all));
    }

    private static void all(Invocation in) {
        Collection<CommandSpec> all = in.commands().all();
        in.reply().array(all.size());
        all.forEach(spec -> CommandReplies.describe(in.reply(), spec));
    }

    private static void info(Invocation in) {
        if (in.count() == 2) {
            all(in);
            return;
        }
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            CommandSpec spec = find(in, i);
            if (spec == null) {
                in.reply().nil();
            } else {
                CommandReplies.describe(in.reply(), spec);
            }
        }
    }

    static @Nullable CommandSpec find(Invocation in, int index) {
        String name = Ascii.lowerCase(in.text(index));
        int bar = name.indexOf('|');
        CommandSpec spec = in.commands().named(bar < 0 ? name : name.substring(0, bar));
        return spec == null || bar < 0 ? spec : spec.subcommand(name.substring(bar + 1));
    }

    private static void docs(Invocation in) {
        Set<CommandSpec> wanted = new LinkedHashSet<>();
        if (in.count() == 2) {
            wanted.addAll(in.commands().all());
        } else {
            for (int i = 2; i < in.count(); i++) {
                CommandSpec spec = find(in, i);
                if (spec != null) {
                    wanted.add(spec);
                }
            }
        }
        in.reply().map(wanted.size());
        wanted.forEach(spec -> CommandReplies.document(in.reply(), spec));
    }

    private static void list(Invocation in) {
        Predicate<CommandSpec> wanted = wanted(in);
        List<String> names = new ArrayList<>();
        for (CommandSpec spec : in.commands().all()) {
            Stream.concat(Stream.of(spec), spec.subcommands().values().stream())
                    .filter(wanted)
                    .forEach(each -> names.add(each.name()));
        }
        in.reply().texts(names);
    }

    private static Predicate<CommandSpec> wanted(Invocation in) {
        if (in.count() == 2) {
            return spec -> true;
        }
        if (in.count() != 5 || !in.is(2, "filterby")) {
            throw ErrorReply.syntax();
        }
        return switch (Ascii.lowerCase(in.text(3))) {
            case "module" -> {
                String module = in.text(4);
                yield spec -> spec.extendedType() instanceof DataType type
                        && type.moduleName().equalsIgnoreCase(module);
            }
            case "aclcat" -> {
                Category category = Category.named(in.text(4));
                yield spec -> category != null && spec.categories().contains(category);
            }
            case "pattern" -> {
                byte[] pattern = in.bytes(4);
                yield spec -> {
                    byte[] name = spec.name().getBytes(StandardCharsets.US_ASCII);
                    return GlobPattern.matches(pattern, name, 0, name.length, true);
                };
            }
            default -> throw ErrorReply.syntax();
        };
    }

    // ---- Extracting a request's keys for COMMAND GETKEYS

    private static void getKeys(Invocation in, boolean withFlags) {
        CommandSpec spec = in.commands().named(Ascii.lowerCase(in.text(2)));
        if (spec != null && in.count() > 3 && !spec.subcommands().isEmpty()) {
            spec = spec.subcommand(in.text(3));
        }
        if (spec == null) {
            throw new ErrorReply("ERR Invalid command specified");
        }
        if (spec.keys().stream().allMatch(keys -> keys.use() == KeyUse.NO_KEY)) {
            throw new ErrorReply("ERR The command has no key arguments");
        }
        byte[][] words = new byte[in.count() - 2][];
        Arrays.setAll(words, i -> in.bytes(i + 2));
        if (!spec.acceptsArity(words.length)) {
            throw new ErrorReply("ERR Invalid number of arguments specified for command");
        }
        List<FoundKey> keys = new ArrayList<>();
        spec.findKeyUses(Request.of(words), (use, at) -> keys.add(new FoundKey(at, use)));
        if (keys.isEmpty() && !spec.has(CommandFlag.NO_MANDATORY_KEYS)) {
            throw new ErrorReply("ERR Invalid arguments specified for command");
        }
        in.reply().array(keys.size());
        for (FoundKey key : keys) {
            if (withFlags) {
                in.reply().array(2);
            }
            in.reply().bulk(words[key.at()]);
            if (withFlags) {
                CommandReplies.flags(in.reply(), key.use().flags());
            }
        }
    }
}
