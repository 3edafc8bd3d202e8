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

    private final Map<String, Long> counts = new TreeMap<>();

    void increment(String error) {
        String kind = kind(error);
        if (counts.size() < MAX_KINDS || counts.containsKey(kind)) {
            counts.merge(kind, 1L, Long::sum);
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
            kind.append(c == ':' || c == '#' || c > '~' ? '_' : c);
        }
        return kind.toString();
    }

    public long of(String kind) {
        return counts.getOrDefault(kind, 0L);
    }

    /// Visits each error code and its count, in alphabetical order.
    public void forEach(BiConsumer<String, Long> reader) {
        counts.forEach(reader);
    }

    void reset() {
        counts.clear();
    }
}
