package io.redisreplicaset.datanode.command.admin;

import static io.redisreplicaset.datanode.command.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.CommandSpec.named;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.acl.KeyAccess;
import io.redisreplicaset.datanode.acl.KnownCommand;
import io.redisreplicaset.datanode.acl.KnownCommands;
import io.redisreplicaset.datanode.command.CommandFlag;
import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.HelpText;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// COMMAND: what commands there are, told from the same facts that the server runs by.
final class CommandCommands {
    private CommandCommands() {}

    static void register(CommandTable table) {
        table.add(AdminCommands.admin("command", -1, "2.8.13", "The commands of the server.")
                .flags(LOADING, STALE)
                .sub(
                        open("count", 2),
                        in -> in.reply().integer(in.commands().all().size()))
                .sub(open("info", -2), CommandCommands::info)
                .sub(open("docs", -2), CommandCommands::docs)
                .sub(open("list", -2), CommandCommands::list)
                .sub(open("getkeys", -4), in -> getKeys(in, false))
                .sub(open("getkeysandflags", -4), in -> getKeys(in, true))
                .sub(open("help", 2), CommandCommands::help)
                .runs(CommandCommands::all));
    }

    private static CommandSpec.Builder open(String name, int arity) {
        return named(name, arity)
                .flags(LOADING, STALE)
                .docs("server", "2.8.13", "COMMAND " + name.toUpperCase(Locale.ROOT) + ".");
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

    static Collection<Category> categoriesOf(CommandSpec spec) {
        KnownCommand known = KnownCommands.named(spec.name());
        return known == null ? Set.of() : new TreeSet<>(known.categories());
    }

    private static void docs(Invocation in) {
        List<CommandSpec> wanted = new ArrayList<>();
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
        in.reply().array(names.size());
        names.forEach(in.reply()::bulk);
    }

    private static Predicate<CommandSpec> wanted(Invocation in) {
        if (in.count() == 2) {
            return spec -> true;
        }
        if (in.count() != 5 || !in.is(2, "filterby")) {
            throw ErrorReply.syntax();
        }
        return switch (Ascii.lowerCase(in.text(3))) {
            case "module" -> spec -> false;
            case "aclcat" -> {
                Category category = Category.named(in.text(4));
                yield spec -> category != null && categoriesOf(spec).contains(category);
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

    // ------------------------------------------------------------------ keys of a command

    private static void getKeys(Invocation in, boolean withFlags) {
        CommandSpec spec = in.commands().named(Ascii.lowerCase(in.text(2)));
        if (spec == null) {
            throw new ErrorReply("ERR Invalid command specified");
        }
        CommandSpec sub = in.count() > 3 ? spec.subcommand(in.text(3)) : null;
        CommandSpec facts = sub == null ? spec : sub;
        List<KeyUse> uses = CommandManual.of(facts.name()).keys();
        if (facts.keys().isEmpty() || (!uses.isEmpty() && uses.stream().allMatch(KeyUse::isNoKey))) {
            throw new ErrorReply("ERR The command has no key arguments");
        }
        byte[][] words = new byte[in.count() - 2][];
        Arrays.setAll(words, i -> in.bytes(i + 2));
        if (!facts.takes(words.length)) {
            throw new ErrorReply("ERR Invalid number of arguments specified for command");
        }
        Request request = Request.of(words);
        List<Integer> places = new ArrayList<>();
        facts.findKeys(request, places::add);
        if (places.isEmpty() && !facts.has(CommandFlag.NO_MANDATORY_KEYS)) {
            throw new ErrorReply("ERR Invalid arguments specified for command");
        }
        in.reply().array(places.size());
        for (int place : places) {
            if (withFlags) {
                in.reply().array(2);
            }
            in.reply().bulk(words[place]);
            if (withFlags) {
                CommandReplies.flags(in.reply(), flags(facts, uses, request, place == places.getFirst()));
            }
        }
    }

    private static List<String> flags(CommandSpec spec, List<KeyUse> uses, Request request, boolean isFirst) {
        KnownCommand known = KnownCommands.named(spec.name());
        KeyAccess chosen = known == null ? null : known.accessByOptions(request);
        if (chosen != null) {
            return flags(chosen);
        }
        // No command treats its keys in more than two ways: the first key in one, all others in the other.
        return uses.isEmpty() ? List.of() : (isFirst ? uses.getFirst() : uses.getLast()).flagsOfKey();
    }

    /// Of commands whose options decide. What such a one writes takes the place of what there was.
    private static List<String> flags(KeyAccess access) {
        return switch (access) {
            case NONE -> List.of();
            case READ -> List.of("RO", "access");
            case WRITE -> List.of("OW", "update");
            case READ_AND_WRITE -> List.of("RW", "access", "update");
        };
    }

    private static void help(Invocation in) {
        HelpText.reply(in, """
                (no subcommand)
                    The facts of all commands.
                COUNT
                    How many commands there are.
                LIST
                    Their names; FILTERBY MODULE, ACLCAT or PATTERN chooses some.
                INFO [<command-name> ...]
                    The facts of some or all commands.
                DOCS [<command-name> ...]
                    The documentation of some or all commands.
                GETKEYS <full-command>
                    Which of the arguments are keys.
                GETKEYSANDFLAGS <full-command>
                    The same, with what becomes of each key.
                """);
    }
}
