package io.redisreplicaset.datanode.command.stats;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// Counts error replies by error code, which is the error's first word, such as `WRONGTYPE`.
public final class ErrorCounts {
    /// The maximum number of distinct error codes that are counted. Scripts can return arbitrary codes.
    private static final int MAX_KINDS = 128;

    /// The longest error code that gets its own counter. Scripts can return codes of any length; as in Redis,
    /// longer ones are counted under `ERR`.
    private static final int MAX_KIND_LENGTH = 30;

    /// INFO's separators, and what some parsers take for a line break. The last is the raw byte 0x85.
    private static final String UNSAFE = ":#\u0085\u2028\u2029\uDC85";

    private final Map<String, Long> counts = new TreeMap<>();
    private boolean hasOverflowed;

    void increment(String error) {
        String kind = kind(error);
        if (counts.size() < MAX_KINDS || counts.containsKey(kind)) {
            counts.merge(kind, 1L, Long::sum);
        } else {
            hasOverflowed = true;
        }
    }

    /// Extracts the error code (the first word) for use in an INFO field name. A script can return any code, so
    /// characters that would break the INFO format become `_`.
    private static String kind(String error) {
        StringBuilder kind = new StringBuilder();
        for (int i = 0; i < error.length() && error.charAt(i) > ' '; i++) {
            if (i == MAX_KIND_LENGTH) {
                return "ERR";
            }
            char c = error.charAt(i);
            kind.append(UNSAFE.indexOf(c) >= 0 ? '_' : c);
        }
        return kind.toString();
    }

    public long of(String kind) {
        return counts.getOrDefault(kind, 0L);
    }

    /// Visits each error code and its count, in alphabetical order. After too many distinct codes, only Redis's
    /// marker for that is visited, until CONFIG RESETSTAT.
    public void forEach(BiConsumer<String, Long> reader) {
        if (hasOverflowed) {
            reader.accept("ERRORSTATS_DISABLED", 1L);
        } else {
            counts.forEach(reader);
        }
    }

    void reset() {
        counts.clear();
        hasOverflowed = false;
    }
}
