package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.TableIterator;
import org.jspecify.annotations.Nullable;

/// Iterates over all keys of a database, each exactly once, in no particular order.
public final class DatabaseReader {
    private final TableIterator iterator;
    private final long size;
    private final int expiring;
    private final StoredKey key;

    DatabaseReader(DataReader data, TableIterator iterator, int expiring) {
        this.iterator = iterator;
        this.size = iterator.size();
        this.expiring = expiring;
        this.key = new StoredKey(data);
    }

    /// The number of keys in the database.
    public long size() {
        return size;
    }

    /// The number of keys with a TTL.
    public int expiringSize() {
        return expiring;
    }

    /// Returns the next key, or null after the last. The returned object is reused.
    public @Nullable StoredKey next() {
        int record = iterator.next();
        return record == 0 ? null : key.of(record);
    }
}
