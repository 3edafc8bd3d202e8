package io.redisreplicaset.datanode.text;

import java.nio.charset.StandardCharsets;

/// Words of the protocol as bytes, and in lower case.
public final class Ascii {
    private Ascii() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /// Changes `A` to `Z` and nothing else. For all text that a peer has sent: [String#toLowerCase] looks for the end
    /// of the word at each sigma, which takes seconds for a few kilobytes.
    public static String lowerCase(String text) {
        char[] letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'A' && letters[i] <= 'Z') {
                letters[i] = (char) (letters[i] - 'A' + 'a');
            }
        }
        return new String(letters);
    }

    /// The text with blanks for its line ends: what follows one would be taken for a further reply, or field.
    public static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }
}
