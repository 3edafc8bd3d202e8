package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.List;

/// Checks that a counter lies between the numbers of acknowledged and of possibly executed increments. Pure.
final class CounterCheck {
    private CounterCheck() {}

    /// @param counts the operations on this counter
    /// @param last the counter's final value
    static List<Violation> check(String name, List<Operation> counts, long last) {
        List<Operation> answered =
                counts.stream().filter(op -> op.isOk(Verb.COUNT)).toList();
        long unknown = counts.stream()
                .filter(op -> op.verb() == Verb.COUNT && op.outcome() == Outcome.UNKNOWN)
                .count();
        List<Violation> found = new ArrayList<>();
        if (last > answered.size() + unknown) {
            found.add(Violation.of(
                    Kind.DOUBLED,
                    name + " holds " + last + ", and " + answered.size() + " increments were acknowledged, " + unknown
                            + " have an unknown outcome"));
        }
        // The lost increments cannot be identified, so the last ones are reported.
        long missing = answered.size() - last;
        for (int at = answered.size() - 1; at >= answered.size() - missing; at--) {
            found.add(Violation.of(
                    Kind.LOST,
                    answered.get(at),
                    name + " holds " + last + ", and " + answered.size() + " increments were acknowledged"));
        }
        return found;
    }
}
