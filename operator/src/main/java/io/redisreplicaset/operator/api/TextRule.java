package io.redisreplicaset.operator.api;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The length limit and the pattern of a text field.
///
/// @param expected the pattern in words
record TextRule(int maxChars, String regex, String expected) {
    static final TextRule OBJECT_NAME =
            new TextRule(Bounds.OBJECT_NAME_CHARS, NameSyntax.OBJECT_REGEX, "the name of an object");

    void check(SpecRules rules, String field, @Nullable String value) {
        if (value != null && value.length() > maxChars) {
            rules.length(field, value, maxChars);
        } else if (value != null && !Pattern.matches(regex, value)) {
            rules.problem(field, expected, "'" + value + "'");
        }
    }
}
