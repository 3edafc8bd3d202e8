package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// Adds many records to a [LinearHashTable] in batches, so that the cache misses on their buckets overlap. Closing
/// the loader adds the last batch.
public final class TableLoader implements AutoCloseable {
    private static final int BATCH_RECORDS = 64;

    private final Memory memory;
    private final LinearHashTable table;
    private final int[] records = new int[BATCH_RECORDS];
    private final int[] hashes = new int[BATCH_RECORDS];
    private final int[] buckets = new int[BATCH_RECORDS];
    private int count;

    public TableLoader(Memory memory, LinearHashTable table) {
        this.memory = memory;
        this.table = table;
    }

    /// Adds a record whose key is not in the table yet.
    public void add(int record) {
        records[count++] = record;
        if (count == BATCH_RECORDS) {
            flush();
        }
    }

    private void flush() {
        int batch = count;
        count = 0;
        long header = memory.at(table.root());
        for (int i = 0; i < batch; i++) {
            hashes[i] = table.hashOf(records[i]);
            buckets[i] = memory.reference(Buckets.bucketOf(memory, header, hashes[i]));
        }
        memory.prefetch(buckets, 0, batch);
        for (int i = 0; i < batch; i++) {
            table.add(hashes[i], records[i]);
        }
    }

    @Override
    public void close() {
        flush();
    }
}
