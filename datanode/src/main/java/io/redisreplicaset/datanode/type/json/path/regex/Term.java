package io.redisreplicaset.datanode.type.json.path.regex;

import java.util.List;
import java.util.function.IntPredicate;

/// The syntax tree of a pattern. Captures and greediness are left out, because a filter only asks whether it matches.
sealed interface Term {
    /// One code point of a set.
    ///
    /// @param cost how many comparisons a test takes at most
    record OneOf(IntPredicate set, int cost) implements Term {}

    record At(Anchor anchor) implements Term {}

    record Sequence(List<Term> terms) implements Term {}

    record Choice(List<Term> terms) implements Term {}

    record Repeat(Term term, int min, int max) implements Term {
        static final int UNBOUNDED = -1;
    }
}
