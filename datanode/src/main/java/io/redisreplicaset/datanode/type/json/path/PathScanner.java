package io.redisreplicaset.datanode.type.json.path;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import io.redisreplicaset.datanode.command.spec.ErrorReply;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the tokens of a path, and skips the spaces after each. A method that finds no token consumes nothing.
///
/// A syntax error names the furthest position at which a token was expected, and all that were expected there.
final class PathScanner {
    /// Stands for a space at the start of a quoted name, where a real one is skipped. Redis has no such escape, and
    /// therefore no path to such a member.
    static final String ESCAPED_SPACE = "\\u0020";

    static final String NEWER_SYNTAX_HINT =
            ". The functions and operators that Redis 8.10 adds to paths are not supported";

    private static final String NAME_PUNCTUATION = "-_`~+#%$^/:";

    /// Negation, functions, arithmetic, set operators, and array or object literals.
    private static final Pattern NEWER_SYNTAX = Pattern.compile("!(?!=)|[A-Za-z]\\w* *\\(|[\\w)\\]] +[-+*/%] "
            + "| (n?in|subsetof|anyof|noneof|size|sizeof|empty) |[=<>] *[\\[{]");

    private static final int NEWER_SYNTAX_REACH_BYTES = 32;

    private final byte[] text;
    private final Set<Expected> expected = EnumSet.noneOf(Expected.class);
    private int at;
    private int furthest;

    PathScanner(byte[] text) {
        this.text = text;
    }

    static boolean isNameByte(int c) {
        return isDigit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || NAME_PUNCTUATION.indexOf(c) >= 0;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    int position() {
        return at;
    }

    void moveTo(int position) {
        at = position;
    }

    boolean isAtEnd() {
        return at == text.length;
    }

    boolean accept(String token) {
        boolean isNext = has(token, at);
        if (isNext) {
            at = afterSpaces(at + token.length());
        }
        return isNext;
    }

    /// Reads a member name that has no quotes.
    byte @Nullable [] name() {
        int end = at;
        while (isNameByte(byteAt(end))) {
            end++;
        }
        if (end == at) {
            expect(Expected.NAME);
            return null;
        }
        byte[] name = Arrays.copyOfRange(text, at, end);
        at = afterSpaces(end);
        return name;
    }

    /// Reads a string in single or double quotes. A backslash escapes only the quote and itself.
    byte @Nullable [] quoted() {
        int quote = byteAt(at);
        if (quote != '"' && quote != '\'') {
            return null;
        }
        int start = afterSpaces(at + 1);
        int spaces = quote == '"' && has(ESCAPED_SPACE, start) ? 1 : 0;
        start += spaces * ESCAPED_SPACE.length();
        int length = spaces;
        int end = start;
        for (; byteAt(end) != quote; end++, length++) {
            if (end == text.length || (text[end] == '\\' && byteAt(++end) != quote && byteAt(end) != '\\')) {
                return null;
            }
        }
        byte[] string = new byte[length];
        Arrays.fill(string, 0, spaces, (byte) ' ');
        for (int from = start, to = spaces; from < end; from++, to++) {
            string[to] = text[text[from] == '\\' ? ++from : from];
        }
        at = afterSpaces(end + 1);
        return string;
    }

    /// Reads an array index. One that does not fit in a long is beyond every array, so it saturates.
    OptionalLong index() {
        return integer(integerEnd(), Expected.INDEX);
    }

    /// Reads the step of a slice, which is positive.
    OptionalLong step() {
        return integer(byteAt(at) == '-' || byteAt(at) == '0' ? at : integerEnd(), Expected.STEP);
    }

    private OptionalLong integer(int end, Expected token) {
        if (end == at) {
            expect(token);
            return OptionalLong.empty();
        }
        boolean isNegative = text[at] == '-';
        long value = 0;
        for (int i = isNegative ? at + 1 : at; i < end; i++) {
            value = value >= Long.MAX_VALUE / 10 ? Long.MAX_VALUE : value * 10 + (text[i] - '0');
        }
        at = afterSpaces(end);
        return OptionalLong.of(isNegative ? -value : value);
    }

    /// Reads a number of a filter, which may have a fraction but no exponent.
    @Nullable
    String decimal() {
        int end = integerEnd();
        if (end == at) {
            return null;
        }
        if (byteAt(end) == '.' && isDigit(byteAt(end + 1))) {
            end = afterDigits(end + 1);
        }
        String number = new String(text, at, end - at, ISO_8859_1);
        at = afterSpaces(end);
        return number;
    }

    void expect(Expected token) {
        if (at > furthest) {
            furthest = at;
            expected.clear();
        }
        if (at == furthest) {
            expected.add(token);
        }
    }

    /// Like [#expect], but replaces the tokens that have been expected at this position.
    void expectOnly(Expected token) {
        if (at == furthest) {
            expected.clear();
        }
        expect(token);
    }

    ErrorReply syntaxError() {
        int from = Math.max(0, furthest - NEWER_SYNTAX_REACH_BYTES);
        int to = Math.min(text.length, furthest + NEWER_SYNTAX_REACH_BYTES);
        boolean seemsNewer = NEWER_SYNTAX
                .matcher(new String(text, from, to - from, ISO_8859_1))
                .find();
        return new ErrorReply("Error occurred at position " + furthest + ", Error at position " + furthest
                + ": expected one of the following: "
                + expected.stream().map(Expected::words).collect(joining(", "))
                + (seemsNewer ? NEWER_SYNTAX_HINT : ""));
    }

    /// The end of an integer without leading zeros; the current position if there is none.
    private int integerEnd() {
        int first = byteAt(at) == '-' ? at + 1 : at;
        if (!isDigit(byteAt(first))) {
            return at;
        }
        return text[first] == '0' ? first + 1 : afterDigits(first);
    }

    private int afterDigits(int from) {
        int end = from;
        while (isDigit(byteAt(end))) {
            end++;
        }
        return end;
    }

    private int afterSpaces(int from) {
        int end = from;
        while (byteAt(end) == ' ') {
            end++;
        }
        return end;
    }

    private boolean has(String token, int position) {
        for (int i = 0; i < token.length(); i++) {
            if (byteAt(position + i) != token.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private int byteAt(int position) {
        return position < text.length ? text[position] & 0xFF : -1;
    }
}
