package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.keyspace.Database;

/// Grows the target's hash table of database 0 ahead of the imported keys, because splitting a nearly empty bucket
/// rehashes few keys. Cluster clients rarely use another database.
final class TableGrowth {
    /// One bucket. Deleting a key merges one bucket of a sparse table, so dropping the copy undoes the growth.
    private static final int CAPACITY_PER_KEY = 8;

    private final Database database;
    private final long initialKeys;
    private long expectedKeys;

    TableGrowth(Database database) {
        this.database = database;
        this.initialKeys = database.size();
    }

    void expect(long importedKeys) {
        expectedKeys = Math.max(0, importedKeys);
    }

    /// Does a bounded amount of work.
    void step() {
        long addedKeys = database.size() - initialKeys;
        boolean _ = database.reserve(initialKeys + Math.min(expectedKeys, CAPACITY_PER_KEY * addedKeys));
    }
}
