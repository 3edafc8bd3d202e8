package io.redisreplicaset.datanode.engine.info;

import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.keyspace.BatchScan;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/// One pass over all keys, which counts them by database, type and size. It reads only the length of each value.
final class KeySizeScan {
    /// The types that Redis reports, in its order, and the ends of their field names. It omits streams.
    private static final List<String> TYPES = List.of("string", "list", "set", "zset", "hash");

    private static final List<String> FIELDS =
            List.of("strings_sizes", "lists_items", "sets_items", "zsets_items", "hashes_items");

    /// Bin 0 is for size 0, and bin n for the sizes from 2^(n-1) to below 2^n. The last bin has no upper limit.
    private static final int BINS = 34;

    private static final List<String> UNITS = List.of("", "K", "M", "G");

    /// A batch has about 50 keys.
    private static final int BATCHES_PER_SLICE = 32;

    private final Keyspace keyspace;
    private final BatchScan scan;

    /// For each database with keys, the bins of all types.
    private final Map<Integer, int[]> bins = new TreeMap<>();

    private int database;
    private long cursor;

    KeySizeScan(Keyspace keyspace) {
        this.keyspace = keyspace;
        this.scan = new BatchScan(keyspace.memory());
    }

    boolean isComplete() {
        return database == keyspace.databaseCount();
    }

    void runSlice() {
        for (int batches = 0; !isComplete() && batches < BATCHES_PER_SLICE; ) {
            Database current = keyspace.database(database);
            if (current.size() == 0) {
                cursor = 0;
            } else {
                int[] counts = bins.computeIfAbsent(database, _ -> new int[TYPES.size() * BINS]);
                cursor = scan.scan(current, cursor, key -> count(current, key, counts));
                batches++;
            }
            database += cursor == 0 ? 1 : 0;
        }
    }

    private static void count(Database owner, StoredKey key, int[] counts) {
        int type = TYPES.indexOf(key.encoding().type());
        if (type >= 0 && !owner.isHidden(key)) {
            long size = key.isCollection()
                    ? owner.collection(key).size()
                    : key.string().length();
            counts[type * BINS + Math.min(Long.SIZE - Long.numberOfLeadingZeros(size), BINS - 1)]++;
        }
    }

    long heapBytes() {
        return (long) bins.size() * TYPES.size() * BINS * Integer.BYTES;
    }

    void describe(InfoLines lines) {
        bins.forEach((index, counts) -> {
            for (int type = 0; type < TYPES.size(); type++) {
                StringJoiner text = new StringJoiner(",");
                for (int bin = 0; bin < BINS; bin++) {
                    if (counts[type * BINS + bin] > 0) {
                        text.add(label(bin) + "=" + counts[type * BINS + bin]);
                    }
                }
                if (text.length() > 0) {
                    lines.add("db" + index + "_distrib_" + FIELDS.get(type), text.toString());
                }
            }
        });
    }

    /// The smallest size of a bin, such as `512` or `2K`.
    private static String label(int bin) {
        return bin == 0 ? "0" : (1 << ((bin - 1) % 10)) + UNITS.get((bin - 1) / 10);
    }
}
