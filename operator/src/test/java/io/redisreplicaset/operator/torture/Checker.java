package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Compares the replies that clients received with the set's final data. Pure.
final class Checker {
    private static final Set<Verb> OF_ELEMENTS = EnumSet.of(Verb.ADD, Verb.REMOVE);
    private static final Set<Verb> OF_QUEUES = EnumSet.of(Verb.PUSH, Verb.POP);
    private static final Set<Verb> OF_LISTS = EnumSet.of(Verb.APPEND, Verb.READ_LENGTH);
    private static final Set<Verb> OF_COUNTERS = EnumSet.of(Verb.COUNT, Verb.READ_COUNT);

    private final List<Operation> history;
    private final List<Notice> notices;
    private final Masterships masterships;
    private final boolean mayLoseWrites;

    /// @param mayLoseWrites whether a failover may lose acknowledged writes; if so, replies are compared only within
    ///     one epoch, and pub/sub messages and keyspace events are not checked
    Checker(List<Operation> history, List<Notice> notices, Masterships masterships, boolean mayLoseWrites) {
        this.history = List.copyOf(history);
        this.notices = List.copyOf(notices);
        this.masterships = masterships;
        this.mayLoseWrites = mayLoseWrites;
    }

    List<Violation> check(Content content) {
        List<Violation> found = new ArrayList<>();
        content.elements()
                .forEach((home, there) -> found.addAll(ElementCheck.check(home, of(OF_ELEMENTS, home.key), there)));
        if (!mayLoseWrites) {
            content.elements()
                    .forEach((home, there) ->
                            found.addAll(NoticeCheck.check(home, notices, of(OF_ELEMENTS, home.key), there)));
        }
        content.lists().forEach((name, list) -> found.addAll(ListCheck.check(name, of(OF_LISTS, name), list)));
        content.queues().forEach((name, rest) -> found.addAll(QueueCheck.check(name, of(OF_QUEUES, name), rest)));
        content.registers()
                .forEach((name, last) ->
                        found.addAll(RegisterCheck.check(name, of(EnumSet.of(Verb.SWAP), name), last)));
        content.counters().forEach((name, last) -> found.addAll(checkCounter(name, last)));
        for (Set<Verb> kind : List.of(OF_LISTS, OF_COUNTERS)) {
            inErasAndObjects(kind).forEach(together -> found.addAll(GrowthCheck.check(together)));
        }
        for (List<Operation> together : inErasAndObjects(OF_QUEUES)) {
            // The final queue proves nothing about an epoch whose writes were partly lost.
            String queue = together.getFirst().object();
            List<Long> rest = mayLoseWrites ? List.of() : content.queues().getOrDefault(queue, List.of());
            found.addAll(QueueCheck.order(together, rest));
        }
        return found;
    }

    private List<Violation> checkCounter(String name, long last) {
        if (!name.equals(BusyClients.UNFINISHED_SCRIPTS)) {
            return CounterCheck.check(name, of(OF_COUNTERS, name), last);
        }
        return last == 0 ? List.of() : List.of(Violation.of(Kind.TORN, name + " is " + last + ", not 0"));
    }

    /// Checks that a replica holds the same data as its master.
    static List<Violation> compare(String replica, Content its, Content masters) {
        List<String> differences = its.differencesFrom(masters);
        return differences.isEmpty()
                ? List.of()
                : List.of(Violation.of(
                        Kind.DIVERGED, replica + " differs from its master: " + String.join("; ", differences)));
    }

    private List<Operation> of(Set<Verb> verbs, String object) {
        return history.stream()
                .filter(op -> op.object().equals(object) && verbs.contains(op.verb()))
                .toList();
    }

    private Collection<List<Operation>> inErasAndObjects(Set<Verb> verbs) {
        record Together(String object, long epoch) {}
        return history.stream()
                .filter(op -> op.outcome() == Outcome.OK && verbs.contains(op.verb()))
                .filter(op -> era(op).isPresent())
                .collect(Collectors.groupingBy(op -> new Together(op.object(), era(op).orElseThrow())))
                .values();
    }

    /// Returns the group within which operations must see each other's effects: the epoch if a failover may lose
    /// writes, otherwise 0. Empty excludes the operation, such as a read that the current master did not serve.
    private OptionalLong era(Operation operation) {
        OptionalLong epoch = operation.contact().isWithMaster() ? masterships.during(operation) : OptionalLong.empty();
        boolean isForAll =
                !mayLoseWrites && (epoch.isPresent() || !operation.verb().isRead());
        return isForAll ? OptionalLong.of(0) : epoch;
    }

    /// Formats the number of violations of each kind.
    static String count(List<Violation> violations) {
        Map<Kind, Long> counts = violations.stream()
                .collect(Collectors.groupingBy(Violation::kind, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey())
                .collect(Collectors.joining(", "));
    }
}
