package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.structure.Databases;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.LinearHashTable;
import io.redisreplicaset.datanode.structure.SamplingIndex;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.ArrayDeque;
import java.util.Deque;

/// Active defragmentation: moves keys out of sparsely used memory so that it can be returned to the OS. It scans all
/// databases incrementally, between commands.
final class ActiveDefrag {
    private final Memory memory;
    private final KeyHash hashing;
    private final Records records;
    private final StoredKey view;
    private boolean isRunning;
    private long passesBegun;
    private int database;
    private int bucket;
    private boolean hasScannedAllKeys;

    /// Keys with large values, which are defragmented in separate steps.
    private final Deque<KeyHandle> large = new ArrayDeque<>();
    private long largeValueCursor;

    ActiveDefrag(ValueParts values, Records records) {
        this.memory = values.memory();
        this.hashing = values.hashing();
        this.records = records;
        this.view = new StoredKey(memory);
    }

    boolean isRunning() {
        return isRunning;
    }

    long passesBegun() {
        return passesBegun;
    }

    /// Ends a pass that a snapshot has cut short, so that the next one can begin.
    void endIfInterrupted() {
        if (isRunning && !memory.isCompacting()) {
            end();
        }
    }

    /// Starts a new defragmentation pass, if there is anything to move.
    void begin(boolean isThorough) {
        passesBegun++;
        isRunning = memory.beginCompaction(isThorough);
        database = 0;
        bucket = 0;
        hasScannedAllKeys = false;
    }

    void step(Databases databases, int maxBuckets) {
        try {
            KeyHandle next = large.peekFirst();
            if (!memory.isCompacting()) {
                end();
            } else if (next != null) {
                stepLargeValue(next, databases.table(next.database()));
            } else if (hasScannedAllKeys) {
                end();
            } else {
                moveKeys(databases, maxBuckets);
            }
        } catch (MemoryRefusedException _) {
            end(); // out of memory: end this pass and leave the remaining keys in place
        }
    }

    private void moveKeys(Databases databases, int maxBuckets) {
        SamplingIndex expiring = databases.expiring(database);
        SamplingIndex expiringHashes = databases.expiringHashes(database);
        if (bucket == 0) {
            expiring.compact();
            expiringHashes.compact();
        }
        bucket =
                databases.table(database).compact(bucket, maxBuckets, record -> move(record, expiring, expiringHashes));
        if (bucket == 0 && ++database == databases.count()) {
            database = 0;
            hasScannedAllKeys = true;
        }
    }

    private void end() {
        isRunning = false;
        large.clear();
        largeValueCursor = 0;
        memory.endCompaction();
    }

    private int move(int record, SamplingIndex expiring, SamplingIndex expiringHashes) {
        int moved = record;
        if (memory.isSparse(record)) {
            moved = memory.move(record);
            if (records.hasExpiry(moved)) {
                expiring.replace(records.position(moved), moved);
            }
        }
        StoredKey key = view.of(moved);
        if (moved != record && key.hasFieldTtls()) {
            expiringHashes.replace(HashValue.indexSlot(memory, key.root()), moved);
        }
        if (key.isCollection()) {
            CollectionValue value = records.collection(key);
            if (value.isLarge()) {
                large.add(KeyHandle.of(database, key, hashing));
            } else {
                value.compact(0);
            }
        }
        return moved;
    }

    /// Defragments one slice of a large value. The key may have been overwritten or deleted since it was queued.
    private void stepLargeValue(KeyHandle next, LinearHashTable table) {
        boolean isThere = next.isIn(table, view, hashing) && view.isCollection();
        largeValueCursor = isThere ? records.collection(view).compact(largeValueCursor) : 0;
        if (largeValueCursor == 0) {
            large.removeFirst();
        }
    }
}
