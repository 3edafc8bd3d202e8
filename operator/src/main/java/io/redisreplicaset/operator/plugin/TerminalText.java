package io.redisreplicaset.operator.plugin;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// Makes the bytes of a data node safe to print: whatever could move the cursor, reorder text or hide in it becomes
/// `\xNN`, as does invalid UTF-8. Pure.
final class TerminalText {
    /// A data node's HOTKEYS cuts names at the same length.
    private static final int MAX_KEY_BYTES = 256;

    private TerminalText() {}

    /// A key name, which is quoted as redis-cli reads it unless it is one plain word. A long one ends in `...`.
    static String key(byte[] name) {
        byte[] shown = Arrays.copyOf(name, Math.min(name.length, MAX_KEY_BYTES));
        String text = escape(shown, "\\\"") + (shown.length < name.length ? "..." : "");
        boolean isPlain = !text.isEmpty() && text.chars().noneMatch(each -> " '\\".indexOf(each) >= 0);
        return isPlain ? text : '"' + text + '"';
    }

    /// Any other text, on one line.
    static String line(String text) {
        return escape(text.getBytes(StandardCharsets.UTF_8), "");
    }

    /// @param quoted the characters that get a backslash
    private static String escape(byte[] bytes, String quoted) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer valid = CharBuffer.allocate(bytes.length);
        StringBuilder text = new StringBuilder();
        while (in.hasRemaining()) {
            CoderResult result = decoder.decode(in, valid.clear(), /* endOfInput= */ true);
            valid.flip().codePoints().forEach(each -> append(text, each, quoted));
            if (result.isError()) {
                appendHex(text, in.get());
            }
        }
        return text.toString();
    }

    private static void append(StringBuilder text, int codePoint, String quoted) {
        if (isVisible(codePoint)) {
            text.append(quoted.indexOf(codePoint) >= 0 ? "\\" : "").appendCodePoint(codePoint);
        } else {
            for (byte each : Character.toString(codePoint).getBytes(StandardCharsets.UTF_8)) {
                appendHex(text, each);
            }
        }
    }

    private static void appendHex(StringBuilder text, byte value) {
        text.append("\\x").append(HexFormat.of().toHexDigits(value));
    }

    private static boolean isVisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL, Character.FORMAT, Character.PRIVATE_USE, Character.UNASSIGNED -> false;
            case Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.SPACE_SEPARATOR -> codePoint == ' ';
            default -> true;
        };
    }
}
