package io.redisreplicaset.datanode.type.json.path.regex;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/// The named sets of code points: `\d`, `\s`, `\w`, `[:alpha:]` and `\p{Greek}`.
final class CharacterSets {
    static final IntPredicate ASCII = c -> c < 0x80;
    static final IntPredicate DIGIT = Character::isDigit;
    static final IntPredicate SPACE = c -> Character.isSpaceChar(c) || (c >= '\t' && c <= '\r') || c == 0x85;

    /// The abbreviations of Unicode's general categories, indexed by [Character#getType(int)].
    private static final List<String> CATEGORIES = List.of(
            "cn lu ll lt lm lo mn me mc nd nl no zs zl zp cc cf -- co cs pd ps pe pc po sm sc sk so pi pf".split(" "));

    private static final Map<String, IntPredicate> PROPERTIES = properties();

    private static final IntPredicate MARK = category("m");

    static final IntPredicate WORD = c -> Character.isAlphabetic(c)
            || Character.isDigit(c)
            || Character.getType(c) == Character.CONNECTOR_PUNCTUATION
            || MARK.test(c)
            || c == 0x200C
            || c == 0x200D;

    private CharacterSets() {}

    /// The set of `[:name:]`, which holds only ASCII.
    static Optional<IntPredicate> posix(String name) {
        IntPredicate graph = c -> c > ' ' && c < 0x7F;
        Optional<IntPredicate> set = Optional.ofNullable(
                switch (name) {
                    case "alnum" -> Character::isLetterOrDigit;
                    case "alpha" -> Character::isLetter;
                    case "ascii" -> ASCII;
                    case "blank" -> c -> c == ' ' || c == '\t';
                    case "cntrl" -> Character::isISOControl;
                    case "digit" -> DIGIT;
                    case "graph" -> graph;
                    case "lower" -> Character::isLowerCase;
                    case "print" -> c -> c == ' ' || graph.test(c);
                    case "punct" -> c -> graph.test(c) && !Character.isLetterOrDigit(c);
                    case "space" -> SPACE;
                    case "upper" -> Character::isUpperCase;
                    case "word" -> WORD;
                    case "xdigit" -> c -> Character.digit(c, 16) >= 0;
                    default -> null;
                });
        return set.map(ASCII::and);
    }

    /// The set of `\p{name}`: a general category, a script or a common binary property.
    static IntPredicate property(String name) {
        String key = name.toLowerCase(Locale.ROOT)
                .replaceAll("[ _-]", "")
                .replaceFirst("^(gc|generalcategory|sc|script)[=:]", "");
        IntPredicate known = PROPERTIES.get(key);
        if (known != null) {
            return known;
        }
        for (Character.UnicodeScript script : Character.UnicodeScript.values()) {
            if (script.name().replace("_", "").equalsIgnoreCase(key)) {
                return c -> Character.UnicodeScript.of(c) == script;
            }
        }
        throw RegexException.unsupported("names a Unicode property that is not supported");
    }

    /// Adds the other cases of each member, by simple case folding.
    static IntPredicate ignoringCase(IntPredicate set) {
        return c -> {
            // Unicode folds the Turkish dotted and dotless i only in Turkish text.
            if (c == 0x130 || c == 0x131) {
                return set.test(c);
            }
            int lower = Character.toLowerCase(Character.toUpperCase(c));
            return set.test(c)
                    || set.test(lower)
                    || set.test(Character.toUpperCase(lower))
                    || (lower == 'σ' && set.test('ς'));
        };
    }

    private static Map<String, IntPredicate> properties() {
        Map<String, IntPredicate> sets = new HashMap<>();
        for (String abbreviation : CATEGORIES) {
            sets.put(abbreviation, category(abbreviation));
            sets.put(abbreviation.substring(0, 1), category(abbreviation.substring(0, 1)));
        }
        for (String name : List.of("letter", "mark", "number", "punctuation", "symbol")) {
            sets.put(name, category(name.substring(0, 1)));
        }
        sets.put("separator", category("z"));
        sets.put("uppercaseletter", category("lu"));
        sets.put("lowercaseletter", category("ll"));
        sets.put("any", _ -> true);
        sets.put("ascii", ASCII);
        sets.put("alphabetic", Character::isAlphabetic);
        sets.put("uppercase", Character::isUpperCase);
        sets.put("lowercase", Character::isLowerCase);
        sets.put("whitespace", SPACE);
        sets.put("emoji", Character::isEmoji);
        return Map.copyOf(sets);
    }

    private static IntPredicate category(String prefix) {
        return c -> CATEGORIES.get(Character.getType(c)).startsWith(prefix);
    }
}
