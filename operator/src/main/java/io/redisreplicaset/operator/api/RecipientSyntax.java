package io.redisreplicaset.operator.api;

import com.exceptionfactory.jagged.bech32.Bech32;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The syntax of an age public key, alone or in the line that `age-keygen` prints.
public final class RecipientSyntax {
    static final int MAX_CHARS = 128;

    /// Valid in both Java and RE2. It does not cover the key's checksum.
    static final String REGEX = "^\\s*(#\\s*)?([Pp]ublic key:\\s*)?([Aa][Gg][Ee]1[0-9A-Za-z]{58})\\s*$";

    public static final String EXPECTED = "an age public key, such as age-keygen prints: age1 and 58 characters";

    private static final Pattern LINE = Pattern.compile(REGEX);
    private static final int KEY_GROUP = 3;

    private RecipientSyntax() {}

    /// Returns the key in lower case; empty if the text is not a valid one.
    public static Optional<String> parse(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            return Optional.empty();
        }
        String key = line.group(KEY_GROUP).toLowerCase(Locale.ROOT);
        try {
            var _ = Bech32.getDecoder().decode(key);
            return Optional.of(key);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Whether no message may repeat a text.
    public static boolean mayHavePrivateKey(String text) {
        String upper = text.toUpperCase(Locale.ROOT);
        return upper.contains("AGE-SECRET-KEY-1") || upper.contains("PRIVATE KEY-----");
    }

    /// Describes an invalid key without repeating what may be a private one.
    public static String describe(String text) {
        if (mayHavePrivateKey(text)) {
            return "a private key. age-keygen -y prints its public key";
        }
        if (LINE.matcher(text).matches()) {
            return "'" + text.strip() + "', whose checksum shows a typing error";
        }
        return text.strip().startsWith("ssh-") ? "an SSH key" : "another text of " + text.length() + " characters";
    }
}
