package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// All commands that rules can name, in the order of their names. A command comes before its subcommands.
public final class KnownCommands {
    /// An empty command list. It is enough for built-in users, because their ACL rules never mention a command by name.
    static final KnownCommands NONE = new KnownCommands(List.of());

    private final Map<String, KnownCommand> byName = new LinkedHashMap<>();
    private final KnownCommand futureCommands;
    private final Map<Category, BitSet> members = new EnumMap<>(Category.class);
    private final List<BitSet> withSubcommands = new ArrayList<>();

    /// @param all the commands, numbered consecutively from 0
    public KnownCommands(List<KnownCommand> all) {
        for (Category category : Category.values()) {
            members.put(category, new BitSet());
        }
        all.forEach(this::add);
        futureCommands = new KnownCommand(all.size(), "", Set.of(), Channels.NONE, false);
    }

    private void add(KnownCommand command) {
        if (command.number() != byName.size() || byName.put(command.name(), command) != null) {
            throw new IllegalStateException("duplicate or out-of-order command: " + command);
        }
        for (Category category : command.categories()) {
            membersOf(category).set(command.number());
        }
        BitSet family = new BitSet();
        family.set(command.number());
        withSubcommands.add(family);
        int bar = command.name().indexOf('|');
        KnownCommand container = bar < 0 ? null : byName.get(command.name().substring(0, bar));
        if (container != null) {
            withSubcommands(container).set(command.number());
        }
    }

    public Collection<KnownCommand> all() {
        return byName.values();
    }

    /// Looks up a command by name, ignoring case; null if unknown.
    @Nullable
    KnownCommand named(String name) {
        KnownCommand command = byName.get(name);
        return command != null ? command : byName.get(Ascii.lowerCase(name));
    }

    /// A placeholder for all commands that future releases may add. The ACL rule `+@all` allows these too.
    KnownCommand futureCommands() {
        return futureCommands;
    }

    /// The commands in an ACL category, as one bit per command. The caller must not modify the result.
    BitSet membersOf(Category category) {
        return Objects.requireNonNull(members.get(category));
    }

    /// A command and its subcommands, as one bit per command. The caller must not modify the result.
    BitSet withSubcommands(KnownCommand command) {
        return withSubcommands.get(command.number());
    }
}
