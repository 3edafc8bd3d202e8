package io.redisreplicaset.operator.api;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Fits a message for users into a field of limited length.
public final class MessageText {
    /// A command reaches to the end of its note. Notes are joined by semicolons.
    private static final Pattern COMMAND = Pattern.compile("kubectl [^;]*");

    private static final int MIN_EXPLANATION_CHARS = 64;

    private MessageText() {}

    /// Leaves out the middle of a long message, because it begins with the problem and ends with the remedy. Its first
    /// command stays whole if it fits, since a part of it could name another object. Returns an empty text for
    /// null.
    public static String abbreviate(@Nullable String message, int maxChars) {
        if (message == null) {
            return "";
        }
        if (message.length() <= maxChars) {
            return message;
        }
        Matcher command = COMMAND.matcher(message);
        int otherChars = command.find() ? maxChars - command.group().length() : 0;
        if (otherChars < MIN_EXPLANATION_CHARS) {
            return withoutMiddle(message, maxChars);
        }
        String after = message.substring(command.end());
        String before = withoutMiddle(
                message.substring(0, command.start()), Math.max(otherChars / 2, otherChars - after.length()));
        return before + command.group() + withoutMiddle(after, otherChars - before.length());
    }

    private static String withoutMiddle(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        int endChars = maxChars / 2;
        return text.substring(0, maxChars - endChars - 1) + "…" + text.substring(text.length() - endChars);
    }
}
