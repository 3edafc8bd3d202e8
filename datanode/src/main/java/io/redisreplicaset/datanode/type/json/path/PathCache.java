package io.redisreplicaset.datanode.type.json.path;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Keeps recently parsed paths, because an application uses the same few again and again. A hit allocates nothing.
///
/// Each text has one slot. Threads need no lock, since an entry is immutable and has only final fields.
final class PathCache {
    private static final int SLOTS = 256;
    private static final int MAX_TEXT_BYTES = 96;

    private final @Nullable JsonPath[] paths = new JsonPath[SLOTS];

    JsonPath get(byte[] bytes, int offset, int length) {
        if (length > MAX_TEXT_BYTES) {
            return JsonPath.compile(Arrays.copyOfRange(bytes, offset, offset + length));
        }
        int hash = 0;
        for (int i = offset; i < offset + length; i++) {
            hash = 31 * hash + bytes[i];
        }
        int slot = (hash ^ (hash >>> 8)) & (SLOTS - 1);
        JsonPath path = paths[slot];
        if (path == null || !Arrays.equals(path.text(), 0, path.text().length, bytes, offset, offset + length)) {
            path = JsonPath.compile(Arrays.copyOfRange(bytes, offset, offset + length));
            paths[slot] = path;
        }
        return path;
    }
}
