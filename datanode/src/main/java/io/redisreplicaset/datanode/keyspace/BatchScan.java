package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import java.util.Arrays;
import java.util.function.Consumer;

/// A SCAN step over many buckets, which prefetches their keys so that the cache misses overlap.
public final class BatchScan {
    private static final int BATCH_KEYS = 48;
    private static final int MAX_STEPS = 64;

    private final Memory memory;
    private final StoredKey view;
    private int[] records = new int[2 * BATCH_KEYS];
    private int count;

    public BatchScan(Memory memory) {
        this.memory = memory;
        this.view = new StoredKey(memory);
    }

    /// Visits a batch of keys, and returns the next cursor; 0 at the end.
    ///
    /// @param visitor receives one reused object. It may remove that key, but must change nothing else
    public long scan(Database database, long cursor, Consumer<StoredKey> visitor) {
        long next = cursor;
        int steps = 0;
        count = 0;
        do {
            next = database.scanRecords(next, this::add);
        } while (next != 0 && count < BATCH_KEYS && ++steps < MAX_STEPS);
        memory.prefetch(records, 0, count);
        for (int i = 0; i < count; i++) {
            visitor.accept(view.of(records[i]));
        }
        return next;
    }

    private void add(int record) {
        if (count == records.length) {
            records = Arrays.copyOf(records, 2 * count);
        }
        records[count++] = record;
    }
}
