package io.redisreplicaset.datanode.type.json.path.regex;

/// A position in a pattern, with the flags and the nesting that apply there.
final class PatternText {
    private static final String FLAGS = "imsxuUR";

    private final String pattern;
    private int at;
    private int flags = bit('u');
    private int depth;

    PatternText(String pattern) {
        this.pattern = pattern;
    }

    boolean isAtEnd() {
        return at == pattern.length();
    }

    boolean startsWith(String text) {
        return pattern.startsWith(text, at);
    }

    /// Consumes `text` if it comes next.
    boolean accept(String text) {
        boolean isNext = startsWith(text);
        if (isNext) {
            at += text.length();
        }
        return isNext;
    }

    int next() {
        if (isAtEnd()) {
            throw RegexException.invalid();
        }
        int c = pattern.codePointAt(at);
        at += Character.charCount(c);
        return c;
    }

    /// Returns the text before the next `end`, and consumes both.
    String until(char end) {
        int index = pattern.indexOf(end, at);
        if (index < 0) {
            throw RegexException.invalid();
        }
        String text = pattern.substring(at, index);
        at = index + 1;
        return text;
    }

    /// Returns up to `count` characters without consuming them.
    String peek(int count) {
        return pattern.substring(at, Math.min(pattern.length(), at + count));
    }

    /// Skips white space and comments, if the flag `x` is set.
    void skipIgnored() {
        boolean isInComment = false;
        while (has('x') && !isAtEnd()) {
            char c = pattern.charAt(at);
            isInComment = c == '#' || (isInComment && c != '\n');
            if (!isInComment && !CharacterSets.SPACE.test(c)) {
                return;
            }
            at++;
        }
    }

    boolean has(char flag) {
        return (flags & bit(flag)) != 0;
    }

    void set(int flag, boolean isOn) {
        flags = isOn ? flags | bit(flag) : flags & ~bit(flag);
    }

    /// Enters a group or a class, and returns the flags for [#leave].
    int enter() {
        if (++depth > Regex.MAX_NESTING) {
            throw RegexException.unsupported("is nested more than " + Regex.MAX_NESTING + " levels deep");
        }
        return flags;
    }

    void leave(int outerFlags) {
        depth--;
        flags = outerFlags;
    }

    private static int bit(int flag) {
        int index = FLAGS.indexOf(flag);
        if (index < 0) {
            throw RegexException.invalid();
        }
        return 1 << index;
    }
}
