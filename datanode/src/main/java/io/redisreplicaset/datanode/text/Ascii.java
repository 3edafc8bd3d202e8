package io.redisreplicaset.datanode.text;

import java.nio.charset.StandardCharsets;

/// ASCII encoding and lower-casing of protocol text.
public final class Ascii {
    private Ascii() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /// Lower-cases only the letters `A` to `Z`. Use it for all text from the network: [String#toLowerCase] searches for
    /// the word's end at each Greek sigma, which can take seconds for a few kilobytes.
    public static String lowerCase(String text) {
        char[] letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'A' && letters[i] <= 'Z') {
                letters[i] = (char) (letters[i] - 'A' + 'a');
            }
        }
        return new String(letters);
    }

    /// Replaces CR and LF with spaces, so that the text after them is not parsed as another reply or field.
    public static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    /// C's `isspace`.
    public static boolean isSpace(int c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }
}
