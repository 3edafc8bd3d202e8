package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The commands that an ACL selector allows.
final class CommandGrants {
    private final KnownCommands known;

    /// One bit per command, set if the command is allowed. One extra bit at the end stands for commands that future
    /// releases may add ([KnownCommands#futureCommands]).
    private final BitSet granted;

    /// For each denied command, the first arguments with which it is still allowed. For example, the ACL rule
    /// `+select|0` allows only SELECT 0.
    private final Map<Integer, Set<String>> firstArguments = new TreeMap<>();

    /// The rules since the last `+@all` or `-@all`, oldest first: a lower-case name, and whether it is allowed.
    private final Map<String, Boolean> rules = new LinkedHashMap<>();

    CommandGrants(KnownCommands known) {
        this.known = known;
        granted = new BitSet();
    }

    CommandGrants(CommandGrants other) {
        known = other.known;
        granted = (BitSet) other.granted.clone();
        rules.putAll(other.rules);
        other.firstArguments.forEach((number, words) -> firstArguments.put(number, new LinkedHashSet<>(words)));
    }

    void allCommands(boolean value) {
        granted.set(0, known.futureCommands().number() + 1, value);
        firstArguments.clear();
        rules.clear();
    }

    /// Records a rule for a command or category that this server lacks. A denial stays in the saved rules, for a
    /// release that has the command.
    void absent(String name, boolean value) {
        if (value) {
            rules.remove(name);
        } else {
            appendRule(name, false);
        }
    }

    /// Allows or denies a command together with its subcommands.
    void command(KnownCommand command, boolean value) {
        change(known.withSubcommands(command), value);
        firstArguments.remove(command.number());
        String prefix = command.name() + "|";
        rules.keySet().removeIf(name -> name.startsWith(prefix));
        appendRule(command.name(), value);
    }

    void category(Category category, boolean value) {
        appendRule("@" + category.word(), value);
        BitSet members = known.membersOf(category);
        members.stream().forEach(number -> {
            firstArguments.remove(number);
        });
        for (KnownCommand command : known.all()) {
            if (members.get(command.number())) {
                change(known.withSubcommands(command), value);
            }
        }
    }

    /// Appends a rule and drops an earlier one for the same name, which no longer has any effect.
    private void appendRule(String name, boolean value) {
        rules.remove(name);
        rules.put(name, value);
    }

    private void change(BitSet commands, boolean value) {
        if (value) {
            granted.or(commands);
        } else {
            granted.andNot(commands);
        }
    }

    void firstArgument(KnownCommand command, String word) {
        Set<String> words = firstArguments.computeIfAbsent(command.number(), n -> new LinkedHashSet<>());
        if (words.stream().noneMatch(word::equalsIgnoreCase)) {
            words.add(word);
        }
        appendRule(command.name() + "|" + Ascii.lowerCase(word), true);
    }

    long heapBytes() {
        return firstArguments.values().stream().mapToLong(RuleCost::of).sum() + RuleCost.of(rules.keySet());
    }

    boolean hasAll() {
        return granted.cardinality() == known.futureCommands().number() + 1;
    }

    boolean allow(KnownCommand command, Request request) {
        if (granted.get(command.number()) || command.isNoAuth()) {
            return true;
        }
        Set<String> words = firstArguments.get(command.number());
        return words != null
                && request.count() > 1
                && words.stream().anyMatch(RuleText.of(request.bytes(1))::equalsIgnoreCase);
    }

    /// Formats the rules in the order in which they were given, such as `-@all +@read -keys`.
    String rules() {
        StringBuilder text =
                new StringBuilder(granted.get(known.futureCommands().number()) ? "+@all" : "-@all");
        rules.forEach((name, isAllowed) -> text.append(isAllowed ? " +" : " -").append(name));
        return text.toString();
    }

    /// Identifies the allowed commands and first arguments, whichever rules led to them.
    String fingerprint() {
        Set<String> arguments = new TreeSet<>();
        firstArguments.forEach((number, words) -> {
            if (!granted.get(number)) {
                words.forEach(word -> arguments.add(number + "|" + Ascii.lowerCase(word)));
            }
        });
        return HexFormat.of().formatHex(granted.toByteArray()) + arguments;
    }
}
