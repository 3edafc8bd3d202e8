package io.redisreplicaset.operator.archive;

import java.util.List;
import java.util.stream.LongStream;

/// Selects files whose names begin with Unix milliseconds. Every store can list a prefix, but not every one a range.
public final class TimePrefixes {
    /// About three hours, whose bases fit in one page of a listing.
    private static final long NARROWEST_MILLIS = 10_000_000;

    private static final int MAX_PREFIXES = 3;

    private TimePrefixes() {}

    /// A few prefixes, in order, that select all times in a range and some around it.
    public static List<String> covering(long fromMillis, long toMillis) {
        long first = fromMillis / NARROWEST_MILLIS;
        long last = toMillis / NARROWEST_MILLIS;
        while (last - first >= MAX_PREFIXES) {
            first /= 10;
            last /= 10;
        }
        return first <= 0
                ? List.of("")
                : LongStream.rangeClosed(first, last).mapToObj(Long::toString).toList();
    }
}
