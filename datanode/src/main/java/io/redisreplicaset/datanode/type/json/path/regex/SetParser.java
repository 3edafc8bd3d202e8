package io.redisreplicaset.datanode.type.json.path.regex;

import io.redisreplicaset.datanode.type.json.path.regex.Term.OneOf;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/// Parses the parts of a pattern that match one code point: literals, escapes and bracketed classes.
final class SetParser {
    private static final int MAX_POSIX_CLASS_CHARS = "[:^xdigit:]".length();
    private static final int CASES_PER_TEST = 4;

    private final PatternText text;

    SetParser(PatternText text) {
        this.text = text;
    }

    OneOf parse() {
        if (text.accept("[")) {
            return bracketed();
        }
        if (text.accept(".")) {
            boolean takesNewline = text.has('s');
            boolean takesReturn = takesNewline || !text.has('R');
            return new OneOf(c -> (takesNewline || c != '\n') && (takesReturn || c != '\r'), 1);
        }
        return namedSet().orElseGet(() -> {
            int c = literal();
            return range(c, c);
        });
    }

    /// Limits `set` to ASCII if the flag `u` is off.
    IntPredicate inCharacterSet(IntPredicate set) {
        return text.has('u') ? set : CharacterSets.ASCII.and(set);
    }

    private OneOf bracketed() {
        int flags = text.enter();
        text.skipIgnored();
        boolean isNegated = text.accept("^");
        OneOf set = union(true);
        int operators = 0;
        for (; !text.accept("]"); operators++) {
            // Each operator wraps the predicate so far, so it is a level of nesting.
            text.enter();
            int operator = text.next();
            text.next();
            set = combined(set, operator, union(false));
        }
        for (int i = 0; i <= operators; i++) {
            text.leave(flags);
        }
        return negatedIf(isNegated, set);
    }

    private static OneOf combined(OneOf left, int operator, OneOf right) {
        IntPredicate a = left.set();
        IntPredicate b = right.set();
        IntPredicate set = switch (operator) {
            case '&' -> a.and(b);
            case '-' -> a.and(b.negate());
            default -> c -> a.test(c) != b.test(c);
        };
        return new OneOf(set, left.cost() + right.cost());
    }

    private OneOf union(boolean isFirst) {
        List<OneOf> items = new ArrayList<>();
        text.skipIgnored();
        while (isFirst && text.accept("-")) {
            items.add(range('-', '-'));
        }
        if (isFirst && items.isEmpty() && text.accept("]")) {
            items.add(range(']', ']'));
        }
        for (text.skipIgnored(); !endsUnion(); text.skipIgnored()) {
            items.add(item());
        }
        IntPredicate[] sets = items.stream().map(OneOf::set).toArray(IntPredicate[]::new);
        return new OneOf(
                c -> anyHas(sets, c), 1 + items.stream().mapToInt(OneOf::cost).sum());
    }

    private static boolean anyHas(IntPredicate[] sets, int c) {
        for (IntPredicate set : sets) {
            if (set.test(c)) {
                return true;
            }
        }
        return false;
    }

    private boolean endsUnion() {
        return text.startsWith("]") || text.startsWith("&&") || text.startsWith("--") || text.startsWith("~~");
    }

    private OneOf item() {
        if (text.startsWith("[")) {
            return posixSet().orElseGet(this::parse);
        }
        Optional<OneOf> named = namedSet();
        int first = named.isPresent() ? 0 : literal();
        text.skipIgnored();
        if (text.startsWith("-]") || text.startsWith("--") || !text.accept("-")) {
            return named.orElseGet(() -> range(first, first));
        }
        text.skipIgnored();
        int last = literal();
        if (named.isPresent() || last < first) {
            throw RegexException.invalid();
        }
        return range(first, last);
    }

    private Optional<OneOf> posixSet() {
        String ahead = text.peek(MAX_POSIX_CLASS_CHARS);
        int end = ahead.indexOf(":]", 2);
        if (!ahead.startsWith("[:") || end < 0) {
            return Optional.empty();
        }
        boolean isNegated = ahead.startsWith("[:^");
        Optional<IntPredicate> set = CharacterSets.posix(ahead.substring(isNegated ? 3 : 2, end));
        if (set.isPresent()) {
            text.until(']');
        }
        return set.map(members -> negatedIf(isNegated, folded(members)));
    }

    private Optional<OneOf> namedSet() {
        String escape = text.peek(2);
        if (escape.length() < 2 || escape.charAt(0) != '\\' || "dDsSwWpP".indexOf(escape.charAt(1)) < 0) {
            return Optional.empty();
        }
        text.accept(escape);
        char letter = escape.charAt(1);
        OneOf set = switch (Character.toLowerCase(letter)) {
            case 'd' -> new OneOf(inCharacterSet(CharacterSets.DIGIT), 1);
            case 's' -> new OneOf(inCharacterSet(CharacterSets.SPACE), 1);
            case 'w' -> new OneOf(inCharacterSet(CharacterSets.WORD), 1);
            default ->
                folded(CharacterSets.property(text.accept("{") ? text.until('}') : Character.toString(text.next())));
        };
        return Optional.of(negatedIf(Character.isUpperCase(letter), set));
    }

    private int literal() {
        if (!text.accept("\\")) {
            return text.next();
        }
        int c = text.next();
        return switch (c) {
            case 'a' -> 0x07;
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'v' -> 0x0B;
            case 'x' -> hexadecimal(2);
            case 'u' -> hexadecimal(4);
            case 'U' -> hexadecimal(8);
            default -> {
                if (!CharacterSets.ASCII.test(c) || Character.isLetterOrDigit(c) || c == '<' || c == '>') {
                    throw RegexException.invalid();
                }
                yield c;
            }
        };
    }

    private int hexadecimal(int width) {
        boolean isBraced = text.accept("{");
        int value = 0;
        for (int count = 0; isBraced ? count == 0 || !text.accept("}") : count < width; count++) {
            int digit = text.next();
            if (!HexFormat.isHexDigit(digit) || value > Character.MAX_CODE_POINT) {
                throw RegexException.invalid();
            }
            value = value * 16 + HexFormat.fromHexDigit(digit);
        }
        if (!Character.isValidCodePoint(value) || Character.getType(value) == Character.SURROGATE) {
            throw RegexException.invalid();
        }
        return value;
    }

    private OneOf range(int first, int last) {
        return folded(c -> c >= first && c <= last);
    }

    private OneOf folded(IntPredicate set) {
        return text.has('i')
                ? new OneOf(set.or(inCharacterSet(CharacterSets.ignoringCase(set))), CASES_PER_TEST)
                : new OneOf(set, 1);
    }

    private static OneOf negatedIf(boolean isNegated, OneOf set) {
        return isNegated ? new OneOf(set.set().negate(), set.cost()) : set;
    }
}
