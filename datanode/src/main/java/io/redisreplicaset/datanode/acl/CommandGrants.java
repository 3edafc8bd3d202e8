package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.resp.Request;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The commands that an ACL selector allows.
final class CommandGrants {
    private final KnownCommands known;

    /// One bit per command, set if the command is allowed. One extra bit at the end stands for commands that future
    /// releases may add ([KnownCommands#futureCommands]).
    private final BitSet granted;

    /// For each denied command, the first arguments with which it is still allowed. For example, the ACL rule
    /// `+select|0` allows only SELECT 0.
    private final Map<Integer, Set<String>> firstArguments = new TreeMap<>();

    /// The denied [OtherVersionNames] that this server lacks. They stay in saved rules, for a release that has them.
    private final Set<String> deniedAbsent = new TreeSet<>();

    CommandGrants(KnownCommands known) {
        this.known = known;
        granted = new BitSet();
    }

    CommandGrants(CommandGrants other) {
        known = other.known;
        granted = (BitSet) other.granted.clone();
        deniedAbsent.addAll(other.deniedAbsent);
        other.firstArguments.forEach((number, words) -> firstArguments.put(number, new LinkedHashSet<>(words)));
    }

    void allCommands(boolean value) {
        granted.set(0, known.futureCommands().number() + 1, value);
        firstArguments.clear();
        deniedAbsent.clear();
    }

    /// Records a rule for a command or category that this server lacks.
    void absent(String name, boolean value) {
        if (value) {
            deniedAbsent.remove(name);
        } else {
            deniedAbsent.add(name);
        }
    }

    /// Allows or denies a command together with its subcommands.
    void command(KnownCommand command, boolean value) {
        change(known.withSubcommands(command), value);
        firstArguments.remove(command.number());
    }

    void category(Category category, boolean value) {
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
    }

    long heapBytes() {
        return firstArguments.values().stream().mapToLong(RuleCost::of).sum() + RuleCost.of(deniedAbsent);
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

    /// Formats these permissions as a short list of ACL rules, such as `-@all +@read -keys`.
    ///
    /// The list starts with `+@all` or `-@all`. Category rules are then added as long as they improve the match.
    /// Rules for single commands fix the remaining differences.
    String rules() {
        boolean adds = !granted.get(known.futureCommands().number());
        CommandGrants made = new CommandGrants(known);
        made.allCommands(!adds);
        StringBuilder rules = new StringBuilder(adds ? "-@all" : "+@all");
        CommandGrants open = new CommandGrants(this);
        Set<Category> unused = EnumSet.allOf(Category.class);
        for (Category next = open.bestOf(unused, adds); next != null; next = open.bestOf(unused, adds)) {
            unused.remove(next);
            made.category(next, adds);
            open.category(next, !adds);
            rules.append(adds ? " +@" : " -@").append(next.word());
        }
        for (KnownCommand command : known.all()) {
            boolean isGranted = granted.get(command.number());
            if (isGranted != made.granted.get(command.number())) {
                made.command(command, isGranted);
                rules.append(isGranted ? " +" : " -").append(command.name());
            }
            if (!isGranted) {
                firstArguments
                        .getOrDefault(command.number(), Set.of())
                        .forEach(word -> rules.append(" +")
                                .append(command.name())
                                .append('|')
                                .append(word));
            }
        }
        deniedAbsent.forEach(name -> rules.append(" -").append(name));
        return rules.toString();
    }

    /// Picks the ACL category that best matches these permissions, for printing them as rules. The rule will be
    /// `+@category` if `adds` is true, and `-@category` otherwise.
    ///
    /// The best category gives the fewest commands the wrong permission. Returns null if no category is right for
    /// more than half of its commands.
    private @Nullable Category bestOf(Set<Category> unused, boolean adds) {
        Category best = null;
        int minWrong = Integer.MAX_VALUE;
        int maxRight = 0;
        for (Category category : unused) {
            BitSet members = (BitSet) known.membersOf(category).clone();
            int all = members.cardinality();
            members.and(granted);
            int right = adds ? members.cardinality() : all - members.cardinality();
            int wrong = all - right;
            if (right > wrong && (wrong < minWrong || (wrong == minWrong && right > maxRight))) {
                best = category;
                minWrong = wrong;
                maxRight = right;
            }
        }
        return best;
    }
}
