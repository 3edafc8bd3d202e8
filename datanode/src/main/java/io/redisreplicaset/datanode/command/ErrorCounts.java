package io.redisreplicaset.datanode.command;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// How often each kind of error was answered. The kind is the error's first word, such as `WRONGTYPE`.
public final class ErrorCounts {
    /// Words that clients can bring into being are no kinds that anybody watches: more are not told apart.
    private static final int MAX_KINDS = 128;

    /// A script can begin an error with a word of megabytes. A longer word than this counts as `ERR`, as in Redis.
    private static final int MAX_KIND_LENGTH = 30;

    private final Map<String, Long> counts = new TreeMap<>();

    void answered(String error) {
        String kind = kind(error);
        if (counts.size() < MAX_KINDS || counts.containsKey(kind)) {
            counts.merge(kind, 1L, Long::sum);
        }
    }

    /// It becomes a name in INFO, and a script chooses it: nothing stays in it that ends a name or a line.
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

    /// Tells each kind and its count, in alphabetical order.
    public void forEach(BiConsumer<String, Long> reader) {
        counts.forEach(reader);
    }

    void reset() {
        counts.clear();
    }
}
