package io.redisreplicaset.datanode.acl;

import java.util.Collection;

/// Estimates the heap usage of ACL users and their rules.
public final class RuleCost {
    /// The estimated heap size of an empty ACL user or selector. This includes its cached ACL LIST text.
    static final int SELECTOR_BYTES = 512;

    /// The fixed heap overhead of one item in a user's ACL rules, such as a key pattern or a password. The item's
    /// text is counted separately.
    private static final int WORD_BYTES = 192;

    /// Each ACL pattern is in memory three times: as a string, as bytes, and in the user's cached ACL LIST line.
    private static final int COPIES_OF_TEXT = 3;

    private RuleCost() {}

    static long of(String word) {
        return WORD_BYTES + (long) COPIES_OF_TEXT * word.length();
    }

    static long of(Collection<String> words) {
        return words.stream().mapToLong(RuleCost::of).sum();
    }

    /// Estimates the most heap that an ACL rule could use, without parsing it. In a selector such as `(~a +get)`,
    /// each word adds overhead.
    public static long atMost(String rule) {
        long blanks = rule.chars().filter(character -> character <= ' ').count();
        return of(rule) + blanks * WORD_BYTES + (rule.startsWith("(") ? SELECTOR_BYTES : 0);
    }
}
