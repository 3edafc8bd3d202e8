package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Content.Element;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks individual elements. Each is added once, and some are removed by the client that added them. Pure.
final class ElementCheck {
    private ElementCheck() {}

    /// @param operations the operations on this container's elements
    /// @param there the container's final elements
    static List<Violation> check(ElementContainer home, List<Operation> operations, List<Element> there) {
        List<Violation> found = new ArrayList<>();
        Map<Long, Operation> additions = byElement(operations, Verb.ADD);
        Map<Long, Operation> removals = byElement(operations, Verb.REMOVE);
        Map<Long, Element> elements = new HashMap<>();
        there.forEach(element -> elements.put(element.number(), element));
        additions.forEach((number, added) -> judge(added, removals.get(number), elements.get(number), found));
        for (Element element : there) {
            if (!additions.containsKey(element.number())) {
                found.add(Violation.of(
                        Kind.RESURRECTED, "nobody ever added element " + element.number() + " to " + home));
            }
        }
        if (home == ElementContainer.SORTED_SET) {
            found.addAll(order(additions, there));
        }
        return found;
    }

    static Map<Long, Operation> byElement(List<Operation> operations, Verb verb) {
        return operations.stream()
                .filter(operation -> operation.verb() == verb)
                .collect(Collectors.toMap(Operation::element, operation -> operation));
    }

    private static void judge(
            Operation added, @Nullable Operation removed, @Nullable Element there, List<Violation> found) {
        if (there != null && added.outcome() == Outcome.FAILED) {
            found.add(Violation.of(Kind.RESURRECTED, added, "it was refused, and it is there"));
        } else if (removed != null) {
            judgeRemoved(added, removed, there != null, found);
        } else if (there == null && added.outcome() == Outcome.OK) {
            found.add(Violation.of(Kind.LOST, added, "it was acknowledged, and it is not there"));
        } else if (there != null && there.value() != there.number()) {
            found.add(Violation.of(Kind.LOST, added, "what was written with it is gone: it has " + there.value()));
        }
    }

    /// @param removed the removal, whose reply value is the number of elements removed
    private static void judgeRemoved(Operation added, Operation removed, boolean isThere, List<Violation> found) {
        boolean wasAnswered = removed.outcome() == Outcome.OK;
        if (wasAnswered && removed.replyValue() == 0) {
            found.add(Violation.of(Kind.LOST, added, "it was acknowledged, and was gone before it was removed"));
        } else if (isThere && wasAnswered) {
            found.add(Violation.of(Kind.RESURRECTED, removed, "it was removed, and it is there again"));
        } else if (!isThere && removed.outcome() == Outcome.FAILED) {
            found.add(Violation.of(Kind.LOST, added, "its removal was refused, and it is not there"));
        }
    }

    /// Checks that the sorted set returned its members in score order.
    private static List<Violation> order(Map<Long, Operation> additions, List<Element> there) {
        List<Violation> found = new ArrayList<>();
        for (int at = 1; at < there.size(); at++) {
            Element before = there.get(at - 1);
            Element element = there.get(at);
            Operation added = additions.get(element.number());
            if (added != null && element.value() < before.value()) {
                found.add(Violation.of(
                        Kind.REORDERED,
                        added,
                        "it has the score " + element.value() + ", and stands behind one of " + before.value()));
            }
        }
        return found;
    }
}
