package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks append-only lists: each element occurs once, at the position in its reply, and in reply order. Pure.
final class ListCheck {
    private ListCheck() {}

    /// @param appends the operations on this list
    static List<Violation> check(String name, List<Operation> appends, List<Long> list) {
        List<Violation> found = new ArrayList<>();
        Map<Long, Operation> byElement = new HashMap<>();
        appends.stream().filter(op -> op.verb() == Verb.APPEND).forEach(op -> byElement.put(op.element(), op));
        List<Operation> inOrder = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        for (int at = 0; at < list.size(); at++) {
            long element = list.get(at);
            Operation append = byElement.get(element);
            if (append == null) {
                found.add(Violation.of(Kind.RESURRECTED, "nobody ever appended element " + element + " to " + name));
            } else if (!seen.add(element)) {
                found.add(Violation.of(Kind.DOUBLED, append, "it is in " + name + " more than once"));
            } else {
                inOrder.add(append);
                judge(append, at + 1, found);
            }
        }
        for (Operation append : byElement.values()) {
            if (append.outcome() == Outcome.OK && !seen.contains(append.element())) {
                found.add(Violation.of(Kind.LOST, append, "it was acknowledged, and it is not in " + name));
            }
        }
        found.addAll(Sequence.check(inOrder));
        return found;
    }

    private static void judge(Operation append, int place, List<Violation> found) {
        if (append.outcome() == Outcome.FAILED) {
            found.add(Violation.of(Kind.RESURRECTED, append, "it was refused, and it is in the list"));
        } else if (append.outcome() == Outcome.OK && append.replyValue() != place) {
            found.add(Violation.of(
                    Kind.REORDERED,
                    append,
                    "the reply made it number " + append.replyValue() + " of the list, and it is number " + place));
        }
    }
}
