package io.redisreplicaset.datanode.acl;

import io.redisreplicaset.datanode.text.LosslessUtf8;
import java.nio.charset.StandardCharsets;

/// Converts ACL rules and user names, which are binary like keys, to and from strings with one character per byte.
public final class RuleText {
    private RuleText() {}

    public static String of(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// Converts Unicode text to one character per UTF-8 byte.
    public static String of(String text) {
        return of(LosslessUtf8.encode(text));
    }

    public static byte[] bytes(String ruleText) {
        return ruleText.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// Decodes rule text as UTF-8 for display.
    public static String forDisplay(String ruleText) {
        return new String(bytes(ruleText), StandardCharsets.UTF_8);
    }

    public static boolean hasWhitespace(String ruleText) {
        return ruleText.chars().anyMatch(c -> c == 0 || c == ' ' || (c >= '\t' && c <= '\r'));
    }
}
