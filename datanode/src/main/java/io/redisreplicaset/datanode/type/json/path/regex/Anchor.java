package io.redisreplicaset.datanode.type.json.path.regex;

import java.util.function.IntPredicate;

/// A condition on the position between two code points.
@FunctionalInterface
interface Anchor {
    /// Stands for the code point before the start or after the end of the text.
    int NONE = -1;

    Anchor TEXT_START = (before, _) -> before == NONE;
    Anchor TEXT_END = (_, after) -> after == NONE;
    Anchor LINE_START = (before, _) -> before == NONE || before == '\n';
    Anchor LINE_END = (_, after) -> after == NONE || after == '\n';
    Anchor CRLF_LINE_START = (before, after) -> before == NONE || before == '\n' || (before == '\r' && after != '\n');
    Anchor CRLF_LINE_END = (before, after) -> after == NONE || after == '\r' || (after == '\n' && before != '\r');

    boolean holds(int before, int after);

    /// Returns the word boundary of this name, as in `\b{start}`. The empty name is that of `\b`.
    static Anchor wordBoundary(String name, IntPredicate letters) {
        IntPredicate word = c -> c != NONE && letters.test(c);
        return switch (name) {
            case "" -> (before, after) -> word.test(before) != word.test(after);
            case "start" -> (before, after) -> !word.test(before) && word.test(after);
            case "end" -> (before, after) -> word.test(before) && !word.test(after);
            case "start-half" -> (before, _) -> !word.test(before);
            case "end-half" -> (_, after) -> !word.test(after);
            default -> throw RegexException.invalid();
        };
    }
}
