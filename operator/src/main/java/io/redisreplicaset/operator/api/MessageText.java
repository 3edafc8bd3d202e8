package io.redisreplicaset.operator.api;

import org.jspecify.annotations.Nullable;

/// Fits a message for users into a field of limited length.
public final class MessageText {
    private MessageText() {}

    /// Leaves out the middle of a long message, because it begins with the problem and ends with the remedy. That can
    /// be a command, which would name another object if it were cut. Returns an empty text for null.
    public static String abbreviate(@Nullable String message, int maxChars) {
        if (message == null) {
            return "";
        }
        if (message.length() <= maxChars) {
            return message;
        }
        int endChars = maxChars / 2;
        return message.substring(0, maxChars - endChars - 1) + "…" + message.substring(message.length() - endChars);
    }
}
