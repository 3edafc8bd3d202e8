package io.redisreplicaset.datanode.value;

import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Samples the unexpired fields of a large hash uniformly. If nearly all fields have expired, it collects the rest once
/// instead of searching for each sample. Valid until the hash changes.
final class RandomFieldSampler {
    /// After this many consecutive samples hit expired fields, the table is scanned for unexpired ones.
    private static final int MAX_MISSES = 100;

    private final ElementTable table;
    private final IntPredicate isLive;
    private final RandomGenerator random;

    /// The off-heap references of all unexpired hash fields. A full scan fills this array, but only if random picks
    /// keep hitting expired fields.
    private int[] liveRecords = {};

    RandomFieldSampler(ElementTable table, IntPredicate isLive, RandomGenerator random) {
        this.table = table;
        this.isLive = isLive;
        this.random = random;
    }

    /// Returns the record of a random unexpired field. At least one must exist.
    int next() {
        if (liveRecords.length == 0) {
            for (int i = 0; i < MAX_MISSES; i++) {
                int record = table.random(random);
                if (isLive.test(record)) {
                    return record;
                }
            }
            liveRecords = collectLive();
        }
        return liveRecords[random.nextInt(liveRecords.length)];
    }

    private int[] collectLive() {
        IntStream.Builder found = IntStream.builder();
        long cursor = 0;
        do {
            cursor = table.scan(cursor, record -> {
                if (isLive.test(record)) {
                    found.add(record);
                }
            });
        } while (cursor != 0);
        return found.build().toArray();
    }
}
