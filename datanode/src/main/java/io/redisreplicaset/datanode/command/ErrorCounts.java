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
        int space = error.indexOf(' ');
        int length = space < 0 ? error.length() : space;
        String kind = length > MAX_KIND_LENGTH ? "ERR" : error.substring(0, length);
        if (counts.size() < MAX_KINDS || counts.containsKey(kind)) {
            counts.merge(kind, 1L, Long::sum);
        }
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
