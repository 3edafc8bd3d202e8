package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.Databases;

/// Reads all databases, either live on the main thread or from a snapshot view. Live data must not change while it is
/// read.
///
/// ```
///     KeyspaceReader keyspace = new KeyspaceReader(view);
///     for (int number = 0; number < keyspace.databases(); number++) {
///         DatabaseReader database = keyspace.database(number);
///         for (StoredKey key = database.next(); key != null; key = database.next()) {
/// ```
public final class KeyspaceReader {
    private final DataReader data;
    private final int databases;

    public KeyspaceReader(DataReader data) {
        this.data = data;
        this.databases = Databases.count(data);
    }

    public int databases() {
        return databases;
    }

    /// Returns an iterator over all keys of a database.
    public DatabaseReader database(int number) {
        return new DatabaseReader(data, Databases.iterator(data, number), Databases.expiring(data, number));
    }
}
