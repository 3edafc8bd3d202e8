package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Checks that the replies for an append-only list or a counter are monotonic: a write that starts after a reply must
/// return a greater value, and a read at least the same value. Pure.
final class GrowthCheck {
    private GrowthCheck() {}

    /// @param answered the successful writes and reads of one object, none of which is allowed to be rolled back
    static List<Violation> check(List<Operation> answered) {
        List<Operation> byEnd = new ArrayList<>(answered);
        byEnd.sort(Comparator.comparingLong(Operation::ended));
        List<Operation> byBegin = new ArrayList<>(answered);
        byBegin.sort(Comparator.comparingLong(Operation::began));
        List<Violation> found = new ArrayList<>();
        Operation max = null;
        int ended = 0;
        for (Operation operation : byBegin) {
            while (byEnd.get(ended).ended() < operation.began()) {
                Operation before = byEnd.get(ended++);
                max = max == null || before.replyValue() > max.replyValue() ? before : max;
            }
            if (max != null) {
                judge(operation, max, found);
            }
        }
        return found;
    }

    /// @param max the operation with the highest reply among those that ended before `operation` began
    private static void judge(Operation operation, Operation max, List<Violation> found) {
        if (operation.verb().isRead() && operation.replyValue() < max.replyValue()) {
            found.add(Violation.of(
                    max.verb().isRead() ? Kind.TAKEN_BACK : Kind.STALE,
                    operation,
                    "it read " + operation.replyValue() + " of " + operation.object() + ", and " + max.replyValue()
                            + " had been answered " + (operation.began() - max.ended()) / 1_000 + " us before"));
        } else if (!operation.verb().isRead() && operation.replyValue() <= max.replyValue()) {
            found.add(Violation.of(
                    max.verb().isRead() ? Kind.TAKEN_BACK : Kind.REORDERED,
                    operation,
                    "its reply said " + operation.replyValue() + " of " + operation.object() + ", and "
                            + max.replyValue() + " had been answered before it began"));
        }
    }
}
