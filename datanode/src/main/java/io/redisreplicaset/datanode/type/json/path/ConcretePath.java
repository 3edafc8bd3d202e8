package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;

/// Prints the static path that selects exactly one location, such as `$["a"][3]`.
///
/// RedisJSON reads it in the same way, unless a member name starts with a space: it has no path to such a member, and
/// refuses ours.
public final class ConcretePath {
    private final byte[] text;
    private int length;

    private ConcretePath(int bytes) {
        text = new byte[bytes];
    }

    public static byte[] of(JsonLocation location) {
        var path = new ConcretePath(Math.toIntExact(length(location)));
        path.append(location);
        return path.text;
    }

    /// The length of [#of].
    public static long length(JsonLocation location) {
        long bytes = "$".length();
        for (JsonLocation step = location; !step.isRoot(); step = step.parent()) {
            byte[] name = step.name();
            bytes += "[]".length() + (name == null ? DecimalText.length(step.index()) : quotedLength(name));
        }
        return bytes;
    }

    private static long quotedLength(byte[] name) {
        long bytes = 2L + name.length;
        for (byte each : name) {
            bytes += needsEscape(each) ? 1 : 0;
        }
        return name.length > 0 && name[0] == ' ' ? bytes - 1 + PathScanner.ESCAPED_SPACE.length() : bytes;
    }

    private static boolean needsEscape(byte character) {
        return character == '"' || character == '\\';
    }

    private void append(JsonLocation location) {
        if (location.isRoot()) {
            append('$');
            return;
        }
        append(location.parent());
        append('[');
        byte[] name = location.name();
        if (name == null) {
            length = DecimalText.write(location.index(), text, length);
        } else {
            appendQuoted(name);
        }
        append(']');
    }

    private void appendQuoted(byte[] name) {
        append('"');
        for (int i = 0; i < name.length; i++) {
            if (i == 0 && name[i] == ' ') {
                appendAscii(PathScanner.ESCAPED_SPACE);
                continue;
            }
            if (needsEscape(name[i])) {
                append('\\');
            }
            append(name[i]);
        }
        append('"');
    }

    private void appendAscii(String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            append(ascii.charAt(i));
        }
    }

    private void append(int b) {
        text[length++] = (byte) b;
    }
}
