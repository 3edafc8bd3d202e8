package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Content.Element;
import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A write that a subscriber was notified of must last, whether or not its own client got a reply. Pure.
final class NoticeCheck {
    private NoticeCheck() {}

    /// @param operations the operations on the container's elements
    /// @param there the container's final elements
    static List<Violation> check(
            ElementContainer home, List<Notice> notices, List<Operation> operations, List<Element> there) {
        Map<Long, Operation> additions = ElementCheck.byElement(operations, Verb.ADD);
        Map<Long, Operation> removals = ElementCheck.byElement(operations, Verb.REMOVE);
        Set<Long> present = there.stream().map(Element::number).collect(Collectors.toSet());
        List<Violation> found = new ArrayList<>();
        for (Notice notice : notices) {
            long element = notice.element();
            boolean isAddition = notice.verb() == Verb.ADD;
            boolean isUndone = isAddition
                    ? !present.contains(element) && !mayHaveRemoved(removals.get(element))
                    : present.contains(element);
            if (notice.home() == home && isUndone) {
                String what = "a subscriber " + notice.subscriber() + " received its "
                        + (notice.isKeyspaceEvent() ? "keyspace event" : "message") + ", and element " + element
                        + (isAddition ? " is not there" : " is there again");
                Operation write = (isAddition ? additions : removals).get(element);
                found.add(new Violation(Kind.UNDONE, what, Optional.ofNullable(write)));
            }
        }
        return found;
    }

    /// @param removal the removal, whose reply value is the number of elements removed
    private static boolean mayHaveRemoved(@Nullable Operation removal) {
        return removal != null
                && (removal.outcome() == Outcome.UNKNOWN
                        || (removal.outcome() == Outcome.OK && removal.replyValue() > 0));
    }
}
