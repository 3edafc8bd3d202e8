package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;

/// The number of keys of each [ExtendedType] in one keyspace. The arrays are indexed by the type's code.
final class TypeCounts {
    private static final int CODES =
            ExtendedTypes.all().stream().mapToInt(ExtendedType::code).max().orElse(0) + 1;

    private final long[] additions = new long[CODES];
    private long[] totals = new long[CODES];
    private long[][] byDatabase;

    TypeCounts(int databases) {
        byDatabase = new long[databases][CODES];
    }

    /// Counts a key whose value was stored (`change` is 1) or is about to be removed (-1).
    void count(int database, StoredKey key, int change) {
        if (key.isExtended()) {
            int code = key.extendedType().code();
            byDatabase[database][code] += change;
            totals[code] += change;
            additions[code] += Math.max(0, change);
        }
    }

    void clear(int database) {
        for (int code = 0; code < CODES; code++) {
            totals[code] -= byDatabase[database][code];
            byDatabase[database][code] = 0;
        }
    }

    void swap(int first, int second) {
        long[] ofFirst = byDatabase[first];
        byDatabase[first] = byDatabase[second];
        byDatabase[second] = ofFirst;
    }

    void adopt(TypeCounts loaded) {
        totals = loaded.totals;
        byDatabase = loaded.byDatabase;
    }

    long keys(ExtendedType type) {
        return totals[type.code()];
    }

    long additions(ExtendedType type) {
        return additions[type.code()];
    }
}
