package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// All commands that rules can name, in the order of their names. A command comes before its subcommands.
public final class KnownCommands {
    private record Row(Set<Category> categories, List<KeyAccess> keyAccesses) {}

    private static final Map<String, KnownCommand> BY_NAME = read(CommandFacts.ROWS);

    /// Stands for all that a later release will have.
    static final KnownCommand OF_THE_FUTURE = new KnownCommand(BY_NAME.size(), "", Set.of(), List.of());

    private static final Map<Category, BitSet> MEMBERS = new EnumMap<>(Category.class);
    private static final List<BitSet> WITH_SUBCOMMANDS = new ArrayList<>();

    static {
        for (Category category : Category.values()) {
            MEMBERS.put(category, new BitSet());
        }
        for (KnownCommand command : BY_NAME.values()) {
            command.categories().forEach(category -> membersOf(category).set(command.number()));
            BitSet family = new BitSet();
            family.set(command.number());
            WITH_SUBCOMMANDS.add(family);
            int bar = command.name().indexOf('|');
            KnownCommand container = bar < 0 ? null : BY_NAME.get(command.name().substring(0, bar));
            if (container != null) {
                withSubcommands(container).set(command.number());
            }
        }
    }

    private KnownCommands() {}

    private static Map<String, KnownCommand> read(String rows) {
        Map<String, Row> sorted = new TreeMap<>();
        rows.lines().forEach(line -> {
            int colon = line.indexOf(':');
            Row row = row(line.substring(0, colon));
            for (String name : line.substring(colon + 1).trim().split(" ", -1)) {
                sorted.put(name, row);
            }
        });
        Map<String, KnownCommand> all = new LinkedHashMap<>();
        sorted.forEach(
                (name, row) -> all.put(name, new KnownCommand(all.size(), name, row.categories(), row.keyAccesses())));
        return all;
    }

    private static Row row(String head) {
        Set<Category> categories = EnumSet.noneOf(Category.class);
        List<KeyAccess> accesses = new ArrayList<>();
        for (String word : head.split(" ", -1)) {
            if (word.startsWith("[")) {
                for (String letters : word.substring(1, word.length() - 1).split(",", -1)) {
                    accesses.add(access(letters));
                }
            } else {
                categories.add(Category.valueOf(word.toUpperCase(Locale.ROOT)));
            }
        }
        if (!categories.contains(Category.FAST)) {
            categories.add(Category.SLOW);
        }
        if (categories.contains(Category.ADMIN)) {
            categories.add(Category.DANGEROUS);
        }
        return new Row(categories, accesses);
    }

    private static KeyAccess access(String letters) {
        return switch (letters) {
            case "r" -> KeyAccess.READ;
            case "w" -> KeyAccess.WRITE;
            case "rw" -> KeyAccess.READ_AND_WRITE;
            default -> KeyAccess.NONE;
        };
    }

    public static Collection<KnownCommand> all() {
        return BY_NAME.values();
    }

    /// The command of this name in any case; null if there is none.
    public static @Nullable KnownCommand named(String name) {
        KnownCommand command = BY_NAME.get(name);
        return command != null ? command : BY_NAME.get(Ascii.lowerCase(name));
    }

    /// The numbers of the commands in a category. Not to be changed.
    static BitSet membersOf(Category category) {
        BitSet members = MEMBERS.get(category);
        if (members == null) {
            throw new IllegalStateException("no members of " + category);
        }
        return members;
    }

    /// The numbers of a command and its subcommands. Not to be changed.
    static BitSet withSubcommands(KnownCommand command) {
        return WITH_SUBCOMMANDS.get(command.number());
    }
}
