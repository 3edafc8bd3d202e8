package io.redisreplicaset.operator.sim.engine;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Checks that the clients' view of one list is linearizable.
///
/// Clients only append unique elements, so a length identifies a state of the list. An operation must see at least the
/// greatest length that any client had seen before it began, and an acknowledged element must stay at its index.
final class History {
    static final String KEY = "history";

    private final boolean promisesDurability;
    private final Map<Long, String> acknowledged = new TreeMap<>();
    private List<String> converged = List.of();
    private List<String> saved = List.of();
    private long seenLength;
    private long elements;
    private long acknowledgements;

    /// @param promisesDurability false for `Async`, which may lose writes, but must not repeat them
    History(boolean promisesDurability) {
        this.promisesDurability = promisesDurability;
    }

    String newElement() {
        return "e" + ++elements;
    }

    /// The least length that an operation may see if it begins now.
    long floor() {
        return promisesDurability ? seenLength : 0;
    }

    long acknowledgements() {
        return acknowledgements;
    }

    void appended(String element, long floor, long length) {
        if (length <= floor) {
            throw new AssertionError("lost write: RPUSH " + element + " returned " + length + " after " + floor);
        }
        acknowledgements++;
        String other = promisesDurability ? acknowledged.put(length, element) : null;
        if (other != null) {
            throw new AssertionError("lost write: " + other + " and " + element + " both got position " + length);
        }
        seenLength = Math.max(seenLength, length);
    }

    void read(String source, long floor, long length) {
        if (length < floor) {
            throw new AssertionError("stale read from " + source + ": expected " + floor + " or more, got " + length);
        }
        seenLength = Math.max(seenLength, length);
    }

    /// Records that a member's files hold the list of the last [#verify]. In any mode, the next must begin with it.
    void saved() {
        saved = converged;
    }

    /// Checks the list of a set that has converged.
    ///
    /// @param floor the result of [#floor] before the list was requested
    void verify(long floor, List<String> list) {
        read("the converged set", floor, list.size());
        verifyPrefix(list);
        if (!list.subList(0, Math.min(saved.size(), list.size())).equals(saved)) {
            throw new AssertionError("the best copy was destroyed: expected " + saved + " at the start of " + list);
        }
        converged = list;
        saved = List.of();
    }

    /// Checks a list that may lack the latest writes.
    void verifyPrefix(List<String> list) {
        acknowledged.forEach((position, element) -> {
            // A position beyond the list was acknowledged after the list was read.
            String found = position <= list.size() ? list.get(Math.toIntExact(position - 1)) : element;
            if (!found.equals(element)) {
                throw new AssertionError("lost write: expected " + element + " at " + position + ", got " + found);
            }
        });
        if (new HashSet<>(list).size() != list.size()) {
            throw new AssertionError("a write was executed twice: " + list);
        }
    }
}
