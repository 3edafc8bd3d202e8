package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.Arrays;

/// Iterates over all records of a [LinearHashTable], which must not change meanwhile, as in a snapshot.
public final class TableIterator {
    /// The number of buckets read per batch.
    private static final int BATCH_BUCKETS = 32;

    /// The number of records prefetched together, so that their cache misses overlap.
    private static final int PREFETCH_RECORDS = 128;

    private final DataReader data;
    private final long header;
    private final int buckets;
    private int nextBucket;
    private int[] records = new int[BATCH_BUCKETS * Buckets.SLOTS];
    private int count;
    private int next;

    public TableIterator(DataReader data, int root) {
        this.data = data;
        this.header = data.at(root);
        this.buckets = Buckets.count(data, header);
    }

    /// The total number of records in the table.
    public long size() {
        return Buckets.records(data, header);
    }

    /// Returns the reference to the next hash table entry, or 0 after the last one.
    public int next() {
        while (next == count) {
            if (nextBucket == buckets) {
                return 0;
            }
            collect();
        }
        if (next % PREFETCH_RECORDS == 0) {
            data.prefetchRecords(records, next, Math.min(count, next + PREFETCH_RECORDS));
        }
        return records[next++];
    }

    /// Adds up the allocation sizes of a table's records, without reading the records.
    public static long recordBytes(Memory memory, int root) {
        TableIterator table = new TableIterator(memory, root);
        long bytes = 0;
        while (table.nextBucket < table.buckets) {
            table.collect();
            for (int i = 0; i < table.count; i++) {
                bytes += memory.sizeOf(table.records[i]);
            }
        }
        return bytes;
    }

    private void collect() {
        count = 0;
        next = 0;
        for (int end = Math.min(buckets, nextBucket + BATCH_BUCKETS); nextBucket < end; nextBucket++) {
            for (long bucket = Buckets.bucket(data, header, nextBucket); bucket != 0; ) {
                collect(bucket);
                int link = data.getInt(Buckets.linkAt(bucket));
                bucket = link == 0 ? 0 : data.at(link);
            }
        }
    }

    private void collect(long bucket) {
        if (count + Buckets.SLOTS > records.length) {
            records = Arrays.copyOf(records, records.length * 2);
        }
        // Empty slots hold 0. Reading them costs less than a mispredicted branch at the first one.
        int filled = count;
        for (int slotIndex = 0; slotIndex < Buckets.SLOTS; slotIndex++) {
            int record = data.getInt(Buckets.slotAt(bucket, slotIndex));
            records[filled] = record;
            filled += Integer.signum(record) & 1; // adds 1 unless the reference is 0, without a branch
        }
        count = filled;
    }
}
