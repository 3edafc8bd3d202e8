package io.redisreplicaset.datanode.type.json.path;

import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import java.util.Arrays;

/// Prints the static path that selects exactly one location, such as `$["a"][3]`.
///
/// RedisJSON reads it in the same way, unless a member name starts with a space: it has no path to such a member, and
/// refuses ours.
public final class ConcretePath {
    private static final int USUAL_BYTES = 64;

    private byte[] text = new byte[USUAL_BYTES];
    private int length;

    private ConcretePath() {}

    public static byte[] of(JsonLocation location) {
        var path = new ConcretePath();
        path.append(location);
        return Arrays.copyOf(path.text, path.length);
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
            appendAscii(Integer.toString(location.index()));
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
            if (name[i] == '"' || name[i] == '\\') {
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
        if (length == text.length) {
            text = Arrays.copyOf(text, length + length / 2);
        }
        text[length++] = (byte) b;
    }
}
