package io.redisreplicaset.datanode.type.json.path.regex;

import io.redisreplicaset.datanode.type.json.path.regex.Term.At;
import io.redisreplicaset.datanode.type.json.path.regex.Term.Choice;
import io.redisreplicaset.datanode.type.json.path.regex.Term.Repeat;
import io.redisreplicaset.datanode.type.json.path.regex.Term.Sequence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the structure of a pattern: alternatives, groups, flags, repetitions and anchors.
final class RegexParser {
    private static final Pattern GROUP_NAME = Pattern.compile("[\\p{L}_][\\p{L}\\p{N}_.\\[\\]]*");
    private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");
    private static final int MAX_FLAGS_CHARS = "imsxuU-R)".length();

    private final PatternText text;
    private final SetParser sets;
    private final Set<String> groupNames = new HashSet<>();

    private RegexParser(String pattern) {
        text = new PatternText(pattern);
        sets = new SetParser(text);
    }

    static Term parse(String pattern) {
        var parser = new RegexParser(pattern);
        Term term = parser.choice();
        if (!parser.text.isAtEnd()) {
            throw RegexException.invalid();
        }
        return term;
    }

    private Term choice() {
        List<Term> terms = new ArrayList<>();
        do {
            terms.add(sequence());
        } while (text.accept("|"));
        return terms.size() == 1 ? terms.getFirst() : new Choice(terms);
    }

    private Term sequence() {
        List<Term> terms = new ArrayList<>();
        for (text.skipIgnored(); !endsSequence(); text.skipIgnored()) {
            Term term = atom();
            if (term != null) {
                terms.add(repeated(term));
            }
        }
        return terms.size() == 1 ? terms.getFirst() : new Sequence(terms);
    }

    private boolean endsSequence() {
        return text.isAtEnd() || text.startsWith("|") || text.startsWith(")");
    }

    private boolean startsRepetition() {
        return !text.isAtEnd() && "*+?{".contains(text.peek(1));
    }

    /// Returns null for a group that only sets flags.
    private @Nullable Term atom() {
        if (startsRepetition()) {
            throw RegexException.invalid();
        }
        if (text.accept("(")) {
            return group();
        }
        Anchor anchor = anchor();
        return anchor != null ? new At(anchor) : sets.parse();
    }

    private Term repeated(Term term) {
        text.skipIgnored();
        if (!startsRepetition()) {
            return term;
        }
        Term repeat = switch (text.next()) {
            case '*' -> new Repeat(term, 0, Repeat.UNBOUNDED);
            case '+' -> new Repeat(term, 1, Repeat.UNBOUNDED);
            case '?' -> new Repeat(term, 0, 1);
            default -> counted(term, text.until('}'));
        };
        text.accept("?");
        int flags = text.enter();
        Term outer = repeated(repeat);
        text.leave(flags);
        return outer;
    }

    private static Term counted(Term term, String bounds) {
        int comma = bounds.indexOf(',');
        if (comma < 0) {
            return new Repeat(term, count(bounds), count(bounds));
        }
        int min = count(bounds.substring(0, comma));
        if (comma == bounds.length() - 1) {
            return new Repeat(term, min, Repeat.UNBOUNDED);
        }
        int max = count(bounds.substring(comma + 1));
        if (max < min) {
            throw RegexException.invalid();
        }
        return new Repeat(term, min, max);
    }

    private static int count(String digits) {
        if (!COUNT.matcher(digits.strip()).matches()) {
            throw RegexException.invalid();
        }
        return Integer.parseInt(digits.strip());
    }

    private @Nullable Term group() {
        text.skipIgnored();
        if (text.accept("?P<") || text.accept("?<")) {
            String name = text.until('>');
            if (!GROUP_NAME.matcher(name).matches() || !groupNames.add(name)) {
                throw RegexException.invalid();
            }
            return body(text.enter());
        }
        if (!text.accept("?")) {
            return body(text.enter());
        }
        String ahead = text.peek(MAX_FLAGS_CHARS);
        int colon = ahead.indexOf(':');
        int close = ahead.indexOf(')');
        if (close > 0 && (colon < 0 || close < colon)) {
            setFlags(text.until(')'));
            return null;
        }
        int outerFlags = text.enter();
        setFlags(text.until(':'));
        return body(outerFlags);
    }

    private Term body(int outerFlags) {
        Term term = choice();
        if (!text.accept(")")) {
            throw RegexException.invalid();
        }
        text.leave(outerFlags);
        return term;
    }

    private void setFlags(String flags) {
        if (flags.endsWith("-") || flags.chars().distinct().count() < flags.length()) {
            throw RegexException.invalid();
        }
        int minus = flags.indexOf('-');
        for (int i = 0; i < flags.length(); i++) {
            if (i != minus) {
                text.set(flags.charAt(i), minus < 0 || i < minus);
            }
        }
    }

    private @Nullable Anchor anchor() {
        if (text.accept("^")) {
            return byLineMode(Anchor.TEXT_START, Anchor.LINE_START, Anchor.CRLF_LINE_START);
        } else if (text.accept("$")) {
            return byLineMode(Anchor.TEXT_END, Anchor.LINE_END, Anchor.CRLF_LINE_END);
        } else if (text.accept("\\A")) {
            return Anchor.TEXT_START;
        } else if (text.accept("\\z")) {
            return Anchor.TEXT_END;
        } else if (text.accept("\\<")) {
            return wordBoundary("start");
        } else if (text.accept("\\>")) {
            return wordBoundary("end");
        } else if (text.accept("\\B")) {
            Anchor boundary = wordBoundary("");
            return (before, after) -> !boundary.holds(before, after);
        } else if (text.accept("\\b")) {
            boolean isNamed = (text.startsWith("{s") || text.startsWith("{e")) && text.accept("{");
            return wordBoundary(isNamed ? text.until('}') : "");
        }
        return null;
    }

    private Anchor byLineMode(Anchor ofText, Anchor ofLine, Anchor ofCrlfLine) {
        if (!text.has('m')) {
            return ofText;
        }
        return text.has('R') ? ofCrlfLine : ofLine;
    }

    private Anchor wordBoundary(String name) {
        return Anchor.wordBoundary(name, sets.inCharacterSet(CharacterSets.WORD));
    }
}
