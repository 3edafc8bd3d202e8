package io.redisreplicaset.datanode.type.json.text;

import com.fasterxml.jackson.core.JsonStreamContext;
import java.io.IOException;
import java.util.List;

/// Translates Jackson's errors into RedisJSON's words. Jackson's own messages quote the input and name its options, and
/// only their text tells the causes apart.
final class SyntaxErrors {
    private record Translation(String fragment, String reason) {}

    private static final List<Translation> TRANSLATIONS = List.of(
            new Translation("comma to separate Array", "expected `,` or `]`"),
            new Translation("comma to separate Object", "expected `,` or `}`"),
            new Translation("expecting a colon", "expected `:`"),
            new Translation("to start field name", "key must be a string"),
            new Translation("character escape", "invalid escape"),
            new Translation("surrogate", "lone leading surrogate in hex escape"),
            new Translation(
                    "Illegal unquoted character", "control character (\\u0000-\\u001F) found while parsing a string"),
            new Translation("numeric value", "invalid number"));

    /// @param context the innermost open container
    static String reason(IOException malformed, JsonStreamContext context) {
        String message = String.valueOf(malformed.getMessage());
        if (message.startsWith("Unexpected end-of-input")) {
            return "EOF while parsing " + unfinished(message, context);
        }
        if (isTrailingComma(message, context)) {
            return "trailing comma";
        }
        return TRANSLATIONS.stream()
                .filter(translation -> message.contains(translation.fragment()))
                .map(Translation::reason)
                .findFirst()
                .orElse("expected value");
    }

    /// Whether the container's closing bracket stands where an element or a name must follow a comma.
    private static boolean isTrailingComma(String message, JsonStreamContext context) {
        return context.inArray()
                ? message.startsWith("Unexpected character (']'") && !message.contains("numeric value")
                : message.startsWith("Unexpected character ('}'") && message.contains("to start field name");
    }

    private static String unfinished(String message, JsonStreamContext context) {
        if (message.contains("expected close marker")) {
            return context.inArray() ? "a list" : "an object";
        }
        return "a value";
    }

    private SyntaxErrors() {}
}
