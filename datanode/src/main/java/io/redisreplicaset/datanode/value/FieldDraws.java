package io.redisreplicaset.datanode.value;

import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Draws records of a large hash, each of those that are seen with the same chance. Where nearly all fields are over,
/// the few others are looked for once, and not for each draw. Valid until the hash changes.
final class FieldDraws {
    /// So often a field is drawn that is over, before those are looked for that are not.
    private static final int MOST_MISSES = 100;

    private final ElementTable table;
    private final IntPredicate isSeen;
    private final RandomGenerator random;

    /// Empty until they were looked for.
    private int[] seen = {};

    FieldDraws(ElementTable table, IntPredicate isSeen, RandomGenerator random) {
        this.table = table;
        this.isSeen = isSeen;
        this.random = random;
    }

    /// There must be a record that is seen.
    int next() {
        if (seen.length == 0) {
            for (int i = 0; i < MOST_MISSES; i++) {
                int record = table.random(random);
                if (isSeen.test(record)) {
                    return record;
                }
            }
            seen = allSeen();
        }
        return seen[random.nextInt(seen.length)];
    }

    private int[] allSeen() {
        IntStream.Builder found = IntStream.builder();
        long cursor = 0;
        do {
            cursor = table.scan(cursor, record -> {
                if (isSeen.test(record)) {
                    found.add(record);
                }
            });
        } while (cursor != 0);
        return found.build().toArray();
    }
}
