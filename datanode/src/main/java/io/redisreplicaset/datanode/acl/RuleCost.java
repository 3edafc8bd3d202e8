package io.redisreplicaset.datanode.acl;

import java.util.Collection;

/// About how much of the heap users and their rules take.
public final class RuleCost {
    /// A user or a selector that has no pattern, with its part of the line that ACL LIST shows.
    static final int SELECTOR_BYTES = 512;

    /// A pattern, a password or a first argument, beside its text.
    private static final int WORD_BYTES = 192;

    /// A pattern is kept as text and as bytes, and is in the user's line.
    private static final int COPIES_OF_TEXT = 3;

    private RuleCost() {}

    static long of(String word) {
        return WORD_BYTES + (long) COPIES_OF_TEXT * word.length();
    }

    static long of(Collection<String> words) {
        return words.stream().mapToLong(RuleCost::of).sum();
    }

    /// The most that a rule can add which has not been read yet. A selector has words of its own.
    public static long atMost(String rule) {
        long blanks = rule.chars().filter(character -> character <= ' ').count();
        return of(rule) + blanks * WORD_BYTES + (rule.startsWith("(") ? SELECTOR_BYTES : 0);
    }
}
