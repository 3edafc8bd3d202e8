package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Databases.Contents;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/// The lazy free queue: frees the contents of flushed databases in small steps.
final class LazyFreeQueue {
    private final Records records;
    private final StoredKey key;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long freed;

    /// A flushed database that is waiting to be freed.
    ///
    /// @param keys the number of keys when the database was flushed
    private record Waiting(Contents database, long keys) {}

    LazyFreeQueue(Memory memory, Records records) {
        this.records = records;
        this.key = new StoredKey(memory);
    }

    void add(Contents emptied) {
        waiting.add(new Waiting(emptied, emptied.table().size()));
    }

    void addAll(Collection<Contents> emptied) {
        emptied.forEach(this::add);
    }

    boolean isEmpty() {
        return waiting.isEmpty() && !records.hasPendingLazyFree();
    }

    /// Does one step of lazy free. It frees either part of a large value, or the keys in up to `maxBuckets` hash
    /// buckets of a flushed database.
    void free(int maxBuckets) {
        if (records.hasPendingLazyFree()) {
            freed += records.lazyFreeStep() ? 1 : 0;
            return;
        }
        Waiting next = waiting.peekFirst();
        if (next != null
                && next.database.table().freeIncrementally(maxBuckets, record -> records.free(key.of(record)))) {
            next.database.freeIndexes();
            waiting.removeFirst();
            freed += next.keys;
        }
    }

    /// The number of flushed keys and large deleted values that await lazy free.
    long objects() {
        return waiting.stream().mapToLong(Waiting::keys).sum() + records.pendingFree();
    }

    /// The number of objects freed since [#resetFreed].
    long freed() {
        return freed;
    }

    void resetFreed() {
        freed = 0;
    }
}
