package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks compare-and-set registers. Each write records the value that it replaced, so the chain from the final value
/// back to the first must include every acknowledged write. Pure.
final class RegisterCheck {
    private static final long NEVER_SET = 0;

    private RegisterCheck() {}

    /// @param swaps the operations on this register
    /// @param last the register's final value
    static List<Violation> check(String name, List<Operation> swaps, long last) {
        List<Violation> found = new ArrayList<>();
        Map<Long, Operation> byElement = new HashMap<>();
        swaps.stream().filter(op -> op.verb() == Verb.SWAP).forEach(op -> byElement.put(op.element(), op));
        List<Operation> path = new ArrayList<>();
        Set<Long> onPath = new HashSet<>();
        long value = last;
        while (value != NEVER_SET && onPath.add(value)) {
            Operation swap = byElement.get(value);
            if (swap == null) {
                found.add(Violation.of(Kind.RESURRECTED, name + " holds " + value + ", which nobody wrote"));
                break;
            }
            if (swap.outcome() == Outcome.FAILED) {
                found.add(Violation.of(Kind.RESURRECTED, swap, "it was refused, and " + name + " took it"));
            }
            path.add(swap);
            value = swap.replyValue();
        }
        for (Operation swap : byElement.values()) {
            if (swap.outcome() == Outcome.OK && !onPath.contains(swap.element())) {
                found.add(Violation.of(
                        Kind.LOST,
                        swap,
                        "it was acknowledged, and nothing that " + name + " held later was built on it"));
            }
        }
        Collections.reverse(path);
        found.addAll(Sequence.check(path));
        return found;
    }
}
