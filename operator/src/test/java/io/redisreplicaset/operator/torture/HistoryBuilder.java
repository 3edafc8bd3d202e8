package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Content.Element;
import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds a history for checker tests. By default, operations are sequential and `cache-0` is the master.
final class HistoryBuilder {
    /// The object on which all operations act. By default, each element is an individual key.
    private static final String OBJECT = ElementContainer.KEYS.key;

    private final List<Operation> operations = new ArrayList<>();
    private final List<Notice> notices = new ArrayList<>();
    private final Masterships masterships = new Masterships();
    private long now = 100;
    private String object = OBJECT;

    HistoryBuilder() {
        masterships.add(0, new MasterSample("cache-0", 1, 1));
    }

    /// Directs the following operations to the given container.
    HistoryBuilder in(ElementContainer home) {
        object = home.key;
        return this;
    }

    HistoryBuilder ok(Verb verb, long element, long replyValue) {
        return add(verb, element, replyValue, Outcome.OK, "cache-0");
    }

    HistoryBuilder refused(Verb verb, long element, long replyValue) {
        return add(verb, element, replyValue, Outcome.FAILED, "cache-0");
    }

    HistoryBuilder unknown(Verb verb, long element, long replyValue) {
        return add(verb, element, replyValue, Outcome.UNKNOWN, "cache-0");
    }

    HistoryBuilder okFrom(String node, Verb verb, long replyValue) {
        return add(verb, 0, replyValue, Outcome.OK, node);
    }

    private HistoryBuilder add(Verb verb, long element, long replyValue, Outcome outcome, String node) {
        return during(now, now + 10, verb, element, replyValue, outcome, node);
    }

    /// Adds a successful operation that is concurrent with the previous one.
    HistoryBuilder okAtTheSameTime(Verb verb, long element, long replyValue) {
        return during(now - 15, now - 5, verb, element, replyValue, Outcome.OK, "cache-0");
    }

    private HistoryBuilder during(
            long began, long ended, Verb verb, long element, long replyValue, Outcome outcome, String node) {
        ConnectionInfo contact = new ConnectionInfo(1, node, node.equals("cache-1") ? 2 : 1, true, true);
        operations.add(new Operation(verb, object, element, replyValue, outcome, began, ended, contact));
        now = Math.max(now, ended + 10);
        return this;
    }

    HistoryBuilder received(ElementContainer home, Verb verb, long element) {
        notices.add(new Notice(home, verb, element, "on data node 1"));
        return this;
    }

    /// From here on `cache-1` is master.
    HistoryBuilder failover() {
        masterships.add(now, new MasterSample("cache-0", 1, 2));
        masterships.add(now + 10, new MasterSample("cache-1", 2, 2));
        now += 20;
        return this;
    }

    List<Violation> checkedAgainst(Content content) {
        return check(content, false);
    }

    /// Checks the history as for durability Async, in which a failover may lose writes.
    List<Violation> checkedAgainstAsync(Content content) {
        return check(content, true);
    }

    private List<Violation> check(Content content, boolean mayForget) {
        MasterSample last = masterships.describe(now).contains("cache-1")
                ? new MasterSample("cache-1", 2, 2)
                : new MasterSample("cache-0", 1, 1);
        masterships.add(now + 1_000, last);
        return new Checker(operations, notices, masterships, mayForget).check(content);
    }

    static Content elements(Long... there) {
        return elements(ElementContainer.KEYS, Stream.of(there).map(Element::of).toArray(Element[]::new));
    }

    static Content elements(ElementContainer home, Element... there) {
        return new Content(Map.of(home, List.of(there)), Map.of(), Map.of(), Map.of(), Map.of());
    }

    static Content list(Long... elements) {
        return new Content(Map.of(), Map.of(OBJECT, List.of(elements)), Map.of(), Map.of(), Map.of());
    }

    static Content queue(Long... rest) {
        return new Content(Map.of(), Map.of(), Map.of(OBJECT, List.of(rest)), Map.of(), Map.of());
    }

    static Content register(long value) {
        return new Content(Map.of(), Map.of(), Map.of(), Map.of(OBJECT, value), Map.of());
    }

    static Content counter(long value) {
        return new Content(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(OBJECT, value));
    }
}
