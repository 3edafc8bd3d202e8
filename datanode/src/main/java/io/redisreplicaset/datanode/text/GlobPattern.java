package io.redisreplicaset.datanode.text;

import java.util.function.LongConsumer;

/// Redis's glob patterns: `*`, `?`, `[abc]`, `[^abc]`, `[a-z]`, and `\` to escape a byte.
///
/// Matching backtracks only to the most recent `*`, so a hostile pattern costs at most pattern length times text
/// length.
public final class GlobPattern {
    /// Comparing this many bytes counts as one unit of work, for detecting a slow match. One unit takes about as
    /// long as looking up one collection element.
    private static final int BYTES_PER_STEP = 16;

    private static final int BYTES_PER_REPORT = 4096;

    private GlobPattern() {}

    public static boolean matches(byte[] pattern, byte[] text) {
        return matches(pattern, text, 0, text.length, false);
    }

    /// Returns whether the text matches the pattern, case-sensitively.
    ///
    /// @param progress called periodically with the amount of work done, and may throw to abort a slow match. One
    ///     unit takes about as long as looking up one collection element
    public static boolean matches(byte[] pattern, byte[] text, LongConsumer progress) {
        progress.accept(1 + pattern.length / BYTES_PER_STEP);
        return matches(pattern, text, 0, text.length, false, progress);
    }

    /// Returns whether a range of the text matches the pattern.
    ///
    /// @param ignoreCase whether to compare ASCII letters case-insensitively
    public static boolean matches(byte[] pattern, byte[] text, int offset, int length, boolean ignoreCase) {
        return matches(pattern, text, offset, length, ignoreCase, _ -> {});
    }

    private static boolean matches(
            byte[] pattern, byte[] text, int offset, int length, boolean ignoreCase, LongConsumer progress) {
        long retriedBytes = 0;
        int p = 0;
        int t = offset;
        int end = offset + length;
        int starPattern = -1;
        int starText = -1;
        while (t < end) {
            if (p < pattern.length && pattern[p] == '*') {
                starPattern = ++p;
                starText = t;
                continue;
            }
            int next = p < pattern.length ? matchOne(pattern, p, text[t], ignoreCase) : -1;
            if (next >= 0) {
                p = next;
                t++;
            } else if (starPattern >= 0) {
                retriedBytes += pattern.length - starPattern;
                if (retriedBytes >= BYTES_PER_REPORT) {
                    progress.accept(retriedBytes / BYTES_PER_STEP);
                    retriedBytes = 0;
                }
                p = starPattern;
                t = ++starText;
            } else {
                return false;
            }
        }
        while (p < pattern.length && pattern[p] == '*') {
            p++;
        }
        return p == pattern.length;
    }

    /// Matches the pattern element at `p` against one byte.
    ///
    /// @return the position after the element, or -1 on a mismatch
    private static int matchOne(byte[] pattern, int p, byte b, boolean ignoreCase) {
        return switch (pattern[p]) {
            case '?' -> p + 1;
            case '[' -> matchClass(pattern, p + 1, b, ignoreCase);
            case '\\' ->
                p + 1 < pattern.length
                        ? literal(pattern[p + 1], b, ignoreCase, p + 2)
                        : literal(pattern[p], b, ignoreCase, p + 1);
            default -> literal(pattern[p], b, ignoreCase, p + 1);
        };
    }

    private static int literal(byte wanted, byte b, boolean ignoreCase, int next) {
        return fold(wanted, ignoreCase) == fold(b, ignoreCase) ? next : -1;
    }

    private static int matchClass(byte[] pattern, int from, byte b, boolean ignoreCase) {
        int p = from;
        boolean negated = p < pattern.length && pattern[p] == '^';
        if (negated) {
            p++;
        }
        int wanted = fold(b, ignoreCase) & 0xFF;
        boolean found = false;
        while (p < pattern.length && pattern[p] != ']') {
            if (pattern[p] == '\\' && p + 1 < pattern.length) {
                found |= (fold(pattern[p + 1], ignoreCase) & 0xFF) == wanted;
                p += 2;
            } else if (p + 2 < pattern.length && pattern[p + 1] == '-') {
                int low = fold(pattern[p], ignoreCase) & 0xFF;
                int high = fold(pattern[p + 2], ignoreCase) & 0xFF;
                found |= wanted >= Math.min(low, high) && wanted <= Math.max(low, high);
                p += 3;
            } else {
                found |= (fold(pattern[p], ignoreCase) & 0xFF) == wanted;
                p++;
            }
        }
        // A character class without a closing bracket extends to the end of the pattern.
        return found != negated ? Math.min(p + 1, pattern.length) : -1;
    }

    private static byte fold(byte b, boolean ignoreCase) {
        return ignoreCase && b >= 'A' && b <= 'Z' ? (byte) (b + 32) : b;
    }
}
