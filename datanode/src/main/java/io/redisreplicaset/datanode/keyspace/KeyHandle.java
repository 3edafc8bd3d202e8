package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.LinearHashTable;

/// Identifies a key across commands by its memory location, which avoids copying a long key name. The handle stops
/// working if the key moves in memory, so use it only for best-effort work.
record KeyHandle(int database, int hash, int record) {
    static KeyHandle of(int database, StoredKey key, KeyHash hashing) {
        return new KeyHandle(database, key.hash(hashing), key.record());
    }

    /// Whether the key is still in the hash table. Since this handle was created, the key's memory may have been
    /// freed or reused for another key.
    ///
    /// @param view set to the key if it is found
    boolean isIn(LinearHashTable table, StoredKey view, KeyHash hashing) {
        return table.has(hash, record) && view.of(record).hash(hashing) == hash;
    }
}
