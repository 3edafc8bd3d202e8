package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.List;

/// Checks real-time order: a write must take effect after every write that was acknowledged before it began. Pure.
final class Sequence {
    private Sequence() {}

    static List<Violation> check(List<Operation> inOrder) {
        List<Violation> found = new ArrayList<>();
        // The preceding write with the latest start time. A write of unknown outcome may take effect late, but it then
        // has an early start time.
        Operation latest = null;
        for (Operation operation : inOrder) {
            boolean wasAnswered = operation.outcome() == Operation.Outcome.OK;
            if (latest != null && wasAnswered && operation.ended() < latest.began()) {
                found.add(Violation.of(
                        Kind.REORDERED,
                        operation,
                        "it was answered before element " + latest.element() + " was written, and stands behind it"));
            }
            if (latest == null || operation.began() > latest.began()) {
                latest = operation;
            }
        }
        return found;
    }
}
