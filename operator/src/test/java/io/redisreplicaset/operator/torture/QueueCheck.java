package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.torture.Operation.Outcome;
import io.redisreplicaset.operator.torture.Operation.Verb;
import io.redisreplicaset.operator.torture.Violation.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Checks queues: each pushed element is either still queued or was popped once, in FIFO order. Pure.
///
/// A pop with an unknown outcome may have removed one element unobserved. That element was the head of the queue, which
/// determines the missing elements that such a pop can explain. The others are lost.
final class QueueCheck {
    private static final long NEVER = Long.MAX_VALUE;

    private final String name;
    private final List<Long> rest;
    private final Set<Long> left;
    private final Map<Long, Operation> pushes = new HashMap<>();
    /// The first pop that returned each element.
    private final Map<Long, Operation> pops = new HashMap<>();
    private final List<Violation> found = new ArrayList<>();

    private QueueCheck(String name, List<Long> rest) {
        this.name = name;
        this.rest = rest;
        this.left = new HashSet<>(rest);
    }

    /// @param operations the operations on this queue, ordered by end time
    /// @param rest the queue's final elements
    static List<Violation> check(String name, List<Operation> operations, List<Long> rest) {
        QueueCheck check = new QueueCheck(name, rest);
        operations.stream().filter(op -> op.verb() == Verb.PUSH).forEach(op -> check.pushes.put(op.element(), op));
        operations.stream().filter(op -> op.isOk(Verb.POP)).forEach(check::judgePop);
        check.judgeRest();
        check.judgeMissing(operations);
        return check.found;
    }

    private void judgePop(Operation pop) {
        long element = pop.replyValue();
        Operation push = pushes.get(element);
        Operation earlier = pops.putIfAbsent(element, pop);
        if (push == null) {
            found.add(Violation.of(Kind.RESURRECTED, pop, "it took element " + element + ", which nobody ever pushed"));
        } else if (push.outcome() == Outcome.FAILED) {
            found.add(Violation.of(Kind.RESURRECTED, push, "it was refused, and was taken from the queue"));
        }
        if (earlier != null) {
            found.add(Violation.of(Kind.RESURRECTED, earlier, "it took element " + element + ", and so did another"));
        } else if (left.contains(element)) {
            found.add(Violation.of(Kind.RESURRECTED, pop, "it took element " + element + ", which is there again"));
        }
    }

    private void judgeRest() {
        List<Operation> inOrder = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        for (long element : rest) {
            Operation push = pushes.get(element);
            if (push == null) {
                found.add(Violation.of(Kind.RESURRECTED, "nobody ever pushed element " + element + " to " + name));
            } else if (!seen.add(element)) {
                found.add(Violation.of(Kind.DOUBLED, push, "it is in " + name + " more than once"));
            } else {
                inOrder.add(push);
                if (push.outcome() == Outcome.FAILED) {
                    found.add(Violation.of(Kind.RESURRECTED, push, "it was refused, and it is in the queue"));
                }
            }
        }
        found.addAll(Sequence.check(inOrder));
    }

    // ------------------------------------------------------------------ missing elements

    /// An acknowledged push whose element is not in the queue and was not returned by any pop.
    ///
    /// @param latest a pop that removed the element must have been sent before this time
    private record Missing(Operation push, long latest) {}

    private void judgeMissing(List<Operation> operations) {
        List<Operation> unseen = operations.stream()
                .filter(op -> op.verb() == Verb.POP && op.outcome() == Outcome.UNKNOWN)
                .sorted(Comparator.comparingLong(Operation::began))
                .toList();
        List<Missing> missing = pushes.values().stream()
                .filter(push -> push.outcome() == Outcome.OK)
                .filter(push -> !left.contains(push.element()) && !pops.containsKey(push.element()))
                .map(push -> new Missing(push, latestPopOf(push)))
                .sorted(Comparator.comparingLong(Missing::latest)
                        .thenComparingLong(gone -> gone.push().began()))
                .toList();
        int explained = 0;
        for (Missing gone : missing) {
            // Greedy matching suffices: a pop that can explain one element can explain all later ones in this order.
            if (explained < unseen.size() && unseen.get(explained).began() < gone.latest()) {
                explained++;
            } else {
                found.add(Violation.of(
                        Kind.LOST, gone.push(), "it was acknowledged, is not in " + name + ", and nobody took it"));
            }
        }
    }

    /// The latest time at which this element can have been popped: before any element pushed later, and never if an
    /// element pushed earlier is still queued.
    private long latestPopOf(Operation push) {
        long latest = NEVER;
        for (Operation other : pushes.values()) {
            Operation pop = pops.get(other.element());
            if (push.ended() < other.began() && pop != null) {
                latest = Math.min(latest, pop.ended());
            } else if (other.outcome() == Outcome.OK
                    && other.ended() < push.began()
                    && left.contains(other.element())) {
                return Long.MIN_VALUE;
            }
        }
        return latest;
    }

    // ------------------------------------------------------------------ order

    /// The interval that an element spent in the queue.
    ///
    /// @param pop empty if the element is still queued
    private record Stay(Operation push, Optional<Operation> pop) {
        boolean isOvertakenBy(Stay other) {
            return push.ended() < other.push.began()
                    && other.pop.isPresent()
                    && pop.map(Operation::began).orElse(NEVER) > other.pop.get().ended();
        }
    }

    /// Checks FIFO order: no element is popped before one whose push ended before its own began.
    ///
    /// @param answered the successful pushes and pops of one queue, none of which is allowed to be rolled back
    /// @param rest the queue's final elements
    static List<Violation> order(List<Operation> answered, List<Long> rest) {
        Map<Long, Operation> pops = new HashMap<>();
        answered.stream().filter(op -> op.verb() == Verb.POP).forEach(pop -> pops.putIfAbsent(pop.replyValue(), pop));
        Set<Long> left = new HashSet<>(rest);
        List<Stay> stays = answered.stream()
                .filter(op -> op.verb() == Verb.PUSH)
                .filter(push -> pops.containsKey(push.element()) || left.contains(push.element()))
                .map(push -> new Stay(push, Optional.ofNullable(pops.get(push.element()))))
                .toList();
        List<Violation> found = new ArrayList<>();
        for (Stay stay : stays) {
            stays.stream().filter(stay::isOvertakenBy).findFirst().ifPresent(other -> {
                String what = "element " + other.push().element() + " came later, and was taken before it";
                found.add(Violation.of(Kind.REORDERED, stay.push(), what));
            });
        }
        return found;
    }
}
