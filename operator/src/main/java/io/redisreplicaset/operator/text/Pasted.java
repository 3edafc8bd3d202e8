package io.redisreplicaset.operator.text;

import java.util.List;
import java.util.regex.Pattern;

/// Removes what editors, shells and clipboards add to a value.
public final class Pasted {
    /// White space, including the no-break space, the zero-width space and the byte order mark.
    private static final String BLANK = "[\\s\\p{Z}\\u200B\\uFEFF]";

    private static final Pattern MARGINS = Pattern.compile("\\A" + BLANK + "++|(?<!" + BLANK + ")" + BLANK + "++\\z");
    private static final List<String> QUOTE_PAIRS = List.of("\"\"", "''", "``", "“”", "‘’");

    private Pasted() {}

    /// Returns a value without the white space and the pair of quotes around it.
    public static String value(String pasted) {
        String text = strip(pasted);
        boolean isQuoted =
                text.length() >= 2 && QUOTE_PAIRS.contains(text.charAt(0) + text.substring(text.length() - 1));
        return isQuoted ? strip(text.substring(1, text.length() - 1)) : text;
    }

    /// Returns a text without the white space around it.
    public static String strip(String text) {
        return MARGINS.matcher(text).replaceAll("");
    }
}
